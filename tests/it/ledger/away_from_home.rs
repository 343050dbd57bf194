//! A laptop leaves home, and reaches the PC there only through a VPN on the router.

mod wireguard;

use std::fs::{self, File};

use harness::library::{Household, eventually};
use harness::network::{self, Switch};
use harness::{house, skip};
use serde_json::{Value, json};

use wireguard::Tunnel;

const PC: u8 = 0;
const LAPTOP: u8 = 1;
const ROUTER: u8 = 2;

/// The router's address as the world outside sees it.
const OUTSIDE: &str = "198.51.100.1";

/// Gives the laptop a connection to the router's outer side instead of the home network. Neither the PC nor the laptop
/// has a route to the other's network then.
fn leave_home(switch: &Switch) {
    switch.pull(LAPTOP);
    switch.configure(LAPTOP, "addr flush dev eth0");
    let laptop = switch.name_of(LAPTOP);
    switch.configure(
        ROUTER,
        &format!("link add outside type veth peer name hotel netns {laptop}"),
    );
    for (machine, interface, address) in [
        (ROUTER, "outside", OUTSIDE),
        (LAPTOP, "hotel", "198.51.100.2"),
    ] {
        switch.configure(machine, &format!("addr add {address}/24 dev {interface}"));
        switch.configure(machine, &format!("link set {interface} up"));
    }
}

/// Waits until a device has saved these addresses of the other one, in this order.
fn learns(device: &Household, addresses: &[&str]) {
    let expected = Vec::from_iter(addresses.iter().map(|address| format!("{address}:8788")));
    eventually(&format!("the device knows {addresses:?}"), || {
        let saved = fs::read_to_string(device.root().join("identity/household.addresses")).ok()?;
        let known = saved
            .split_whitespace()
            .filter(|word| expected.iter().any(|one| one == word));
        known.eq(&expected).then_some(())
    });
}

/// Waits until each of the two devices says whether it reaches the other one.
fn reach_each_other(devices: [&Household; 2], expected: bool) {
    eventually(&format!("the devices are in reach: {expected}"), || {
        let agrees = |device: &Household| {
            let status = device.ask_node("/api/v1/ledger");
            let members = status["members"].as_array().unwrap();
            members.iter().all(|one| one["reachable"] == true) == expected
        };
        devices.into_iter().all(agrees).then_some(())
    });
}

#[test]
fn system_a_laptop_syncs_through_a_vpn_that_starts_late_and_comes_and_goes() {
    let Some(switch) = Switch::with(3) else {
        return;
    };
    if File::options().write(true).open("/dev/net/tun").is_err() {
        return skip::because("tunnels cannot be made here");
    }
    let pc = Household::found();
    let _at_pc = pc.serve_on(&switch, PC);
    let laptop = pc.joined_from("Laptop", &switch, LAPTOP);
    let at_laptop = laptop.serve_on(&switch, LAPTOP);
    let both = [&pc, &laptop];
    reach_each_other(both, true);
    house::settle();

    // The PC's VPN starts while the two are connected, and is off again when the laptop leaves. The laptop never uses
    // the VPN at home, so the PC cannot know where to find it.
    let _server = Tunnel::server(&switch, ROUTER, &[PC, LAPTOP]);
    let vpn_of_pc = || Tunnel::client(&switch, PC, ROUTER, &network::address(ROUTER));
    let vpn_of_laptop = || Tunnel::client(&switch, LAPTOP, ROUTER, OUTSIDE);
    let vpn = vpn_of_pc();
    learns(&laptop, &[&wireguard::address(PC), "127.0.0.1"]);
    drop(vpn);
    learns(&laptop, &["127.0.0.1", &wireguard::address(PC)]);
    leave_home(&switch);
    assert!(at_laptop.terminate().success());
    let _at_laptop = laptop.serve_on(&switch, LAPTOP);
    reach_each_other(both, false);

    let holiday = laptop.sample("holiday", 1);
    let receipt = laptop.json(["import".as_ref(), holiday.as_os_str()]);
    let id = receipt["ids"][0].as_str().unwrap();
    let _vpn_of_pc = vpn_of_pc();
    let vpn = vpn_of_laptop();
    reach_each_other(both, true);
    house::settle();
    assert_eq!(
        fs::read(pc.blob(id)).unwrap(),
        fs::read(laptop.blob(id)).unwrap()
    );

    // The VPN goes in the middle of a connection, and people go on working on both sides.
    drop(vpn);
    for (device, tag) in [(&pc, "home"), (&laptop, "away")] {
        assert_eq!(
            device.json(["edit", id, "--add-tag", tag])["state"],
            "pending"
        );
    }
    reach_each_other(both, false);
    let _vpn = vpn_of_laptop();
    reach_each_other(both, true);
    house::settle();
    for device in both {
        assert_eq!(device.json(["show", id])["tags"], json!(["away", "home"]));
        let history = device.ask_node(&format!("/api/v1/photos/{id}/history"));
        let is_change = |entry: &&Value| entry["what"] == "changed";
        let changes = history["entries"]
            .as_array()
            .unwrap()
            .iter()
            .filter(is_change);
        assert_eq!(changes.count(), 2, "{history}");
        assert_eq!(device.json(["status"])["pending"], 0);
    }
}
