//! Keeps the computer from going to sleep because nobody uses it. The screen still turns off, and closing the lid still
//! works.

use std::sync::mpsc;
use std::thread;
use std::time::Duration;

/// What the system shows in its list of the programs that keep it awake.
const APP: &str = "Kinfolio";
const REASON: &str = "Kinfolio is copying photos";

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

fn request() -> keepawake::Result<impl Sized> {
    let against_idleness = keepawake::Builder::default()
        .idle(true)
        .app_name(APP)
        .app_reverse_domain("app.kinfolio.desktop")
        .reason(REASON)
        .create()?;
    Ok((against_idleness, against_sleep()))
}

/// Some Linux desktops have their own idle timer, which only a lock on sleep holds up. A service without a login
/// session is refused this lock, and does without it.
///
/// Since systemd 257, the mode `block` also refuses the sleep that the lock's own user asks for, as a desktop does when
/// the lid closes. `block-weak` allows that. Earlier versions do not know that mode, and their `block` allows it too.
#[cfg(target_os = "linux")]
fn against_sleep() -> Option<zbus::zvariant::OwnedFd> {
    let bus = zbus::blocking::Connection::system().ok()?;
    let inhibit = |mode: &str| {
        bus.call_method(
            Some("org.freedesktop.login1"),
            "/org/freedesktop/login1",
            Some("org.freedesktop.login1.Manager"),
            "Inhibit",
            &("sleep", APP, REASON, mode),
        )
    };
    let answer = match inhibit("block-weak") {
        Err(zbus::Error::MethodError(name, ..))
            if name.as_str() == "org.freedesktop.DBus.Error.InvalidArgs" =>
        {
            inhibit("block")
        }
        answer => answer,
    };
    answer.ok()?.body().deserialize().ok()
}

/// Other systems have only one idle timer.
#[cfg(not(target_os = "linux"))]
fn against_sleep() -> Option<()> {
    None
}
