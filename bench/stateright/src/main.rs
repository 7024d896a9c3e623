//! Three of Muchado's models, written for Stateright. Each has the states of its twin in TypeScript,
//! and one cheap invariant. `collections.rs` says what the feature `tuned` changes.
//!
//! `beside-stateright bfs|dfs MODEL BOUND…` searches with one thread, and prints the number of states.

mod collections;
mod template;
mod two_phase_commit;
mod viewstamped_replication;

use stateright::{Checker, Model};
use std::hash::Hash;
use template::Template;
use two_phase_commit::TwoPhaseCommit;
use viewstamped_replication::ViewstampedReplication;

const USAGE: &str = "usage: beside-stateright bfs|dfs MODEL BOUND…";

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [order, name, bounds @ ..] = &arguments[..] else {
        panic!("{USAGE}");
    };
    let bounds: Vec<u8> = bounds.iter().map(|n| n.parse().expect(USAGE)).collect();
    match (name.as_str(), &bounds[..]) {
        ("template", &[terms, requests]) => search(Template { terms, requests }, order),
        ("viewstamped-replication", &[views, requests]) => {
            search(ViewstampedReplication { views, requests }, order)
        }
        ("two-phase-commit", &[participants]) => search(TwoPhaseCommit { participants }, order),
        _ => panic!("{USAGE}"),
    }
}

fn search<M>(model: M, order: &str)
where
    M: Model + Send + Sync + 'static,
    M::State: Clone + std::fmt::Debug + Hash + PartialEq + Send + Sync,
    M::Action: Clone + std::fmt::Debug + PartialEq,
{
    let builder = model.checker().threads(1);
    match order {
        "bfs" => report(builder.spawn_bfs().join()),
        "dfs" => report(builder.spawn_dfs().join()),
        _ => panic!("{USAGE}"),
    }
}

fn report<M: Model>(checker: impl Checker<M>) -> !
where
    M::State: Clone + PartialEq,
    M::Action: Clone + PartialEq,
{
    assert!(checker.is_done() && checker.discoveries().is_empty());
    println!("{}", checker.unique_state_count());
    // Freeing the visited states is no part of the search.
    std::process::exit(0)
}
