//! Compaction, and the reports that Raft needs of each snapshot that it has sent.

use muchado_node::World;
use raft::prelude::*;

use crate::Server;

impl Server {
    pub fn compact(&mut self, world: &mut World) {
        match self.raw.mut_store().compact() {
            Some(values) if self.settings.has_slow_disk => self.begin_write(values, true, world),
            Some(values) => world.store_all(values),
            None => {}
        }
    }

    /// Whether Raft is told if this message is lost.
    pub fn is_tracked(&self, message: &Message) -> bool {
        message.msg_type == MessageType::MsgSnapshot && self.settings.takes("report-snapshots")
    }

    /// A peer's next answer counts as the end of the transfer. Raft ignores the report unless it waits for one.
    pub fn report_arrival(&mut self, peer: u64) {
        if self.leads() && self.settings.takes("report-snapshots") {
            self.raw.report_snapshot(peer, SnapshotStatus::Finish);
        }
    }
}
