//! The protocol: for each line `{"inputs":[…]}` on stdin, one line with the outcome on stdout.

use std::io::{self, BufRead, Write};

use serde_json::{json, Value};

use crate::{panics, read, replay::Replay, Node};

/// Answers Muchado's calls until stdin closes. On Unix, what the node prints goes to stderr.
pub fn serve<N: Node>() {
    let mut output = take_stdout().expect("stdout is open");
    let mut replay = Replay::<N>::new();
    panics::listen();
    for line in io::stdin().lock().lines().map_while(Result::ok) {
        let mut reply = outcome_of(&line, &mut replay).to_string();
        reply.push('\n');
        if output.write_all(reply.as_bytes()).is_err() {
            return;
        }
    }
}

fn outcome_of<N: Node>(line: &str, replay: &mut Replay<N>) -> Value {
    let run = || replay.run(&read::call(line).map_err(|error| format!("the line is no call: {error}"))?);
    match panics::catch(run) {
        Ok(Ok(outcome)) => outcome,
        Ok(Err(error)) => json!({ "error": error }),
        Err(failure) => json!({ "failure": failure }),
    }
}

/// Keeps stdout for the protocol, so that a `println!` in a library cannot break it.
#[cfg(unix)]
fn take_stdout() -> io::Result<impl Write> {
    use std::{ffi::c_int, fs::File, os::fd::AsFd};
    unsafe extern "C" {
        fn dup2(from: c_int, to: c_int) -> c_int;
    }
    let output = File::from(io::stdout().as_fd().try_clone_to_owned()?);
    // SAFETY: `dup2` touches no memory, and descriptor 1 stays open.
    match unsafe { dup2(2, 1) } {
        -1 => Err(io::Error::last_os_error()),
        _ => Ok(output),
    }
}

#[cfg(not(unix))]
fn take_stdout() -> io::Result<impl Write> {
    Ok(io::stdout())
}
