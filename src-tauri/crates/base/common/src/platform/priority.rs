//! Threads that leave the processor to others.

use std::process::{Child, Command};
use std::sync::OnceLock;
use std::sync::mpsc::{SendError, Sender, channel};
use std::{io, thread};

/// A thread that has kept the usual priority. On Linux a program inherits it from the thread that starts it, and no
/// thread can raise its own again.
static STARTER: OnceLock<Sender<(Command, Sender<io::Result<Child>>)>> = OnceLock::new();

/// Lets this thread leave the processor to others, for good.
#[expect(
    clippy::disallowed_methods,
    reason = "this thread only starts programs"
)]
pub fn lower_thread_priority() {
    STARTER.get_or_init(|| {
        let (sender, requests) = channel::<(Command, Sender<_>)>();
        // Without that thread, programs are started directly.
        let _ = thread::Builder::new().name("starter".to_owned()).spawn(|| {
            for (mut command, answer) in requests {
                let _ = answer.send(command.spawn());
            }
        });
        sender
    });
    super::native::lower_thread_priority();
}

/// Starts a program that has a time limit. With a low priority, it would reach that limit on a busy PC.
///
/// # Errors
/// As [`Command::spawn`].
pub fn spawn_at_usual_priority(mut command: Command) -> io::Result<Child> {
    let Some(starter) = STARTER.get() else {
        return command.spawn();
    };
    let (answer, started) = channel();
    match starter.send((command, answer)) {
        Ok(()) => started.recv().map_err(io::Error::other)?,
        Err(SendError((mut command, _))) => command.spawn(),
    }
}

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    use std::process::Stdio;

    use super::*;

    fn niceness(spawn: fn(Command) -> io::Result<Child>) -> i32 {
        let mut command = Command::new("nice");
        command.stdout(Stdio::piped());
        let printed = spawn(command).unwrap().wait_with_output().unwrap().stdout;
        str::from_utf8(&printed).unwrap().trim().parse().unwrap()
    }

    #[test]
    fn a_thread_with_a_low_priority_can_start_a_program_with_the_usual_one() {
        let usual = niceness(|mut command| command.spawn());
        lower_thread_priority();
        assert_eq!(niceness(|mut command| command.spawn()), usual.max(10));
        assert_eq!(niceness(spawn_at_usual_priority), usual);
    }
}
