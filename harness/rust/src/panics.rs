//! Turns a panic into one line with its message and place.

use std::any::Any;
use std::cell::Cell;
use std::panic::{self, AssertUnwindSafe};

thread_local! {
    static LAST_PANIC: Cell<Option<String>> = const { Cell::new(None) };
}

/// Has each panic note its text, and print nothing.
pub(crate) fn listen() {
    panic::set_hook(Box::new(|panic| {
        let place = panic.location().map(|place| format!(" at {}:{}", shorten(place.file()), place.line()));
        LAST_PANIC.set(Some(text_of(panic.payload()) + &place.unwrap_or_default()));
    }));
}

/// What `call` returns, or the text of its panic. One that it catches counts too: executors catch those of all tasks.
pub(crate) fn catch<T>(call: impl FnOnce() -> T) -> Result<T, String> {
    let result = panic::catch_unwind(AssertUnwindSafe(call));
    match LAST_PANIC.take() {
        Some(text) => Err(text),
        None => result.map_err(|payload| text_of(&*payload)),
    }
}

fn text_of(payload: &dyn Any) -> String {
    let owned = payload.downcast_ref::<String>().map(String::as_str);
    let message = owned.or(payload.downcast_ref::<&str>().copied()).unwrap_or("no message");
    format!("panicked: {}", message.lines().map(str::trim).collect::<Vec<_>>().join(", "))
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
    use super::{catch, listen, shorten};

    #[test]
    fn a_panic_that_the_node_catches_counts_once() {
        listen();
        let outcome = catch(|| std::panic::catch_unwind(|| panic!("in a task")).is_ok());
        assert!(outcome.unwrap_err().starts_with("panicked: in a task at "));
        assert_eq!(catch(|| 1), Ok(1));
    }

    #[test]
    fn a_path_begins_at_its_crate() {
        assert_eq!(shorten("src/main.rs"), "src/main.rs");
        assert_eq!(shorten("/cargo/registry/src/index/raft-0.7.0/src/a/b.rs"), "raft-0.7.0/src/a/b.rs");
        assert_eq!(shorten(r"C:\code\paxos\src\lib.rs"), "paxos/src/lib.rs");
        assert_eq!(shorten("/target/build/out/generated.rs"), "generated.rs");
    }
}
