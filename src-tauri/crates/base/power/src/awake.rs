//! Keeps the computer from going to sleep because nobody uses it. The screen still turns off, and closing the lid still
//! works.

use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use keepawake::KeepAwake;

/// How long the system may take to answer.
const ANSWER_TIME: Duration = Duration::from_secs(10);

/// Keeps the computer awake until it is dropped.
#[derive(Debug)]
pub struct Awake {
    _release: mpsc::Sender<()>,
}

/// Asks the system to stay awake.
///
/// # Errors
/// The system refuses, with its reason. For example, a container has no `systemd-logind`.
#[expect(
    clippy::disallowed_methods,
    reason = "Windows ties the request to the thread that made it, so that thread has to stay"
)]
pub fn stay_awake() -> Result<Awake, String> {
    let (release, released) = mpsc::channel::<()>();
    let (answer, answered) = mpsc::channel();
    let hold = move || match request() {
        Ok(_request) => {
            let _ = answer.send(Ok(()));
            let _ = released.recv();
        }
        Err(error) => drop(answer.send(Err(error.to_string()))),
    };
    let thread = thread::Builder::new().name("awake".to_owned()).spawn(hold);
    thread.map_err(|error| error.to_string())?;
    let answer = answered.recv_timeout(ANSWER_TIME);
    answer.map_err(|_| "the system does not answer".to_owned())??;
    Ok(Awake { _release: release })
}

fn request() -> keepawake::Result<KeepAwake> {
    let mut builder = keepawake::Builder::default();
    builder
        .idle(true)
        .app_name("Kinfolio")
        .app_reverse_domain("app.kinfolio.desktop")
        .reason("Kinfolio is copying photos");
    // Some Linux desktops have their own idle timer, which only the lock on sleep holds up. A service without a login
    // session may take only the lock on idleness.
    if cfg!(target_os = "linux")
        && let Ok(request) = builder.sleep(true).create()
    {
        return Ok(request);
    }
    builder.sleep(false).create()
}
