//! The real calls to Linux, answered by stand-ins on a private D-Bus.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, channel};

use harness::library::{Household, TIMEOUT};
use harness::tools::{free_address, project};

use super::{begin_slow_transfer, finish_transfer};
use crate::backup::clouds::ledger;

const BUS: &str = "DBUS_SYSTEM_BUS_ADDRESS";

/// A program whose lines are read. It is ended when this is dropped.
struct Service(Child, Receiver<String>);

impl Service {
    fn start(command: &mut Command) -> Self {
        let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
        let lines = BufReader::new(child.stdout.take().unwrap()).lines();
        let (sender, receiver) = channel();
        std::thread::spawn(move || {
            lines
                .map_while(Result::ok)
                .try_for_each(|line| sender.send(line))
        });
        Self(child, receiver)
    }

    fn line(&self) -> String {
        self.1.recv_timeout(TIMEOUT).expect("another line")
    }
}

impl Drop for Service {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
fn the_lock_on_sleep_is_weak_so_that_the_lid_works() {
    expect_locks(None, &["taken sleep Kinfolio block-weak"]);
}

#[test]
fn a_logind_that_knows_no_weak_locks_is_asked_for_its_usual_one() {
    let asked = [
        "refused sleep Kinfolio block-weak",
        "taken sleep Kinfolio block",
    ];
    expect_locks(Some("InvalidArgs"), &asked);
}

#[test]
fn a_logind_that_denies_the_weak_lock_is_not_asked_for_a_stronger_one() {
    expect_locks(Some("AccessDenied"), &["refused sleep Kinfolio block-weak"]);
}

/// Expects that logind prints `on_sleep` after the lock on idleness, that all locks end with the transfer, and that
/// NetworkManager is asked about the cost. logind answers the mode `block-weak` with the error `refusal`.
fn expect_locks(refusal: Option<&str>, on_sleep: &[&str]) {
    let home = Household::found();
    let socket = format!("--address=unix:path={}", home.folder("bus").display());
    let bus = Service::start(Command::new("dbus-daemon").args([
        "--session",
        "--nofork",
        "--print-address",
        &socket,
    ]));
    let address = bus.line();
    // Only Debian's own Python has the bindings for GLib.
    let script = project("tests/it/machines/laptops/system-services.py");
    let services = Service::start(
        Command::new("/usr/bin/python3")
            .arg(script)
            .args(refusal)
            .env(BUS, &address),
    );
    assert_eq!(services.line(), "ready");
    let no_battery =
        std::fs::read_dir("/sys/class/power_supply").map_or(true, |mut all| all.next().is_none());

    let mut serve = home.command([
        "serve",
        "--api",
        &free_address(),
        "--peer",
        home.peer_address(),
    ]);
    // A developer's laptop may be unplugged, and then nothing would keep it awake.
    if no_battery {
        serve.env_remove("KINFOLIO_POWER_SUPPLY");
    }
    let node = home.serving(serve.env(BUS, &address));
    let laptop = home.joined("Laptop");
    let _laptop_node = laptop.serve();

    begin_slow_transfer(&home);
    let mut releases = BTreeSet::new();
    for expected in ["taken idle Kinfolio block"].iter().chain(on_sleep) {
        assert_eq!(services.line(), *expected);
        if let ["taken", what, ..] = Vec::from_iter(expected.split(' '))[..] {
            releases.insert(format!("released {what}"));
        }
    }
    assert_eq!(ledger(&node)["power"]["metered"], no_battery);
    finish_transfer(&home);
    let lines = BTreeSet::from_iter(releases.iter().map(|_| services.line()));
    assert_eq!(lines, releases);
}
