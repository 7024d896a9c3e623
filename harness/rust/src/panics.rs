//! Turns a panic into one line with its message and place.

use std::cell::Cell;
use std::panic::{self, AssertUnwindSafe};

thread_local! {
    static LAST_PLACE: Cell<Option<String>> = const { Cell::new(None) };
}

/// Has each panic note its place, and print nothing.
pub(crate) fn listen() {
    panic::set_hook(Box::new(|panic| {
        LAST_PLACE.set(panic.location().map(|place| format!("{}:{}", shorten(place.file()), place.line())));
    }));
}

/// What `call` returns, or the text of its panic.
pub(crate) fn catch<T>(call: impl FnOnce() -> T) -> Result<T, String> {
    panic::catch_unwind(AssertUnwindSafe(call)).map_err(|payload| {
        let owned = payload.downcast_ref::<String>().map(String::as_str);
        let message = owned.or(payload.downcast_ref::<&str>().copied()).unwrap_or("no message");
        let message = message.lines().map(str::trim).collect::<Vec<_>>().join(", ");
        let place = LAST_PLACE.take().map(|place| format!(" at {place}")).unwrap_or_default();
        format!("panicked: {message}{place}")
    })
}

/// A path that is the same on every machine. An absolute one begins at its crate: `raft-0.7.0/src/raft.rs`.
fn shorten(file: &str) -> String {
    let parts: Vec<_> = file.split(['/', '\\']).collect();
    if !parts[0].is_empty() && !parts[0].ends_with(':') {
        return parts.join("/");
    }
    let sources = parts.iter().rposition(|&part| part == "src");
    parts[sources.map_or(parts.len() - 1, |index| index - 1)..].join("/")
}

#[cfg(test)]
mod tests {
    use super::shorten;

    #[test]
    fn a_path_begins_at_its_crate() {
        assert_eq!(shorten("src/main.rs"), "src/main.rs");
        assert_eq!(shorten("/cargo/registry/src/index/raft-0.7.0/src/a/b.rs"), "raft-0.7.0/src/a/b.rs");
        assert_eq!(shorten(r"C:\code\paxos\src\lib.rs"), "paxos/src/lib.rs");
        assert_eq!(shorten("/target/build/out/generated.rs"), "generated.rs");
    }
}
