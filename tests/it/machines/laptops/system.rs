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
fn logind_sees_the_lock_come_and_go_and_network_manager_is_asked_about_the_cost() {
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
    let two_lines = || BTreeSet::from([services.line(), services.line()]);
    assert_eq!(
        two_lines(),
        ["taken idle Kinfolio block", "taken sleep Kinfolio block"]
            .map(String::from)
            .into()
    );
    assert_eq!(ledger(&node)["power"]["metered"], no_battery);
    finish_transfer(&home);
    assert_eq!(
        two_lines(),
        ["released idle", "released sleep"].map(String::from).into()
    );
}
