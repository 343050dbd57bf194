//! The address book of `Network`: where each other device can be dialled.
//!
//! Addresses come from a person, from this device's settings, from the device itself, from third devices and from
//! discovery. Those that were learned over the network are saved in a file, so that a PC finds the other PCs again
//! after a restart.
//!
//! This module does not know who is a member. Addresses of strangers are stored, but not used until the stranger joins.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};

use kinfolio_chain::DeviceId;
use kinfolio_chain::config::MEMBERS_MAX;
use kinfolio_common::files;
use kinfolio_transport::{ADDRESSES_MAX, Address, Contact};

use crate::IDENTITY_FOLDER;
use crate::error::{NodeError, io};

/// File with the addresses. Each line has a device's id, then its addresses.
const FILE: &str = "household.addresses";

/// Known addresses of each device.
#[derive(Debug)]
pub(crate) struct Contacts {
    path: PathBuf,
    /// The addresses that a person has entered in the app. They are tried before all others.
    pub(crate) entered: BTreeMap<DeviceId, Address>,
    /// The addresses from the settings. They never change while the node runs.
    configured: BTreeMap<DeviceId, Vec<Address>>,
    /// The addresses that devices have reported or discovery has found. Only these are saved in `FILE`.
    learned: BTreeMap<DeviceId, Vec<Address>>,
}

impl Contacts {
    /// Reads what was known when the node last ran. Unreadable lines are ignored.
    pub(crate) fn read(root: &Path, configured: Vec<(DeviceId, Vec<SocketAddr>)>) -> Self {
        let path = root.join(IDENTITY_FOLDER).join(FILE);
        let text = std::fs::read_to_string(&path).unwrap_or_default();
        let parse_line = |line: &str| {
            let (device, addresses) = line.split_once(' ')?;
            let addresses = addresses.split(' ').filter_map(|text| text.parse().ok());
            Some((device.parse().ok()?, addresses.collect()))
        };
        let configured = configured
            .into_iter()
            .map(|(device, addresses)| (device, addresses.into_iter().map(Address::Ip).collect()));
        Self {
            path,
            entered: BTreeMap::new(),
            configured: configured.collect(),
            learned: text
                .lines()
                .filter_map(parse_line)
                .take(MEMBERS_MAX)
                .collect(),
        }
    }

    /// The addresses of `device`, most promising first.
    pub(crate) fn addresses(&self, device: DeviceId) -> Vec<Address> {
        let configured = self.configured.get(&device).into_iter().flatten();
        let learned = self.learned.get(&device).into_iter().flatten();
        unique_addresses(
            self.entered
                .get(&device)
                .into_iter()
                .chain(configured)
                .chain(learned),
        )
    }

    /// Adds the addresses that device `from` has reported. Returns whether anything changed.
    ///
    /// A device knows its own addresses best, so those come first, and only the learned ones that [`may_return`] stay
    /// behind them. What it reports about a third device may be out of date, so those addresses are added after the
    /// known ones.
    pub(crate) fn add_reported(&mut self, from: DeviceId, contacts: Vec<Contact>) -> bool {
        let before = self.learned.clone();
        for Contact { device, addresses } in contacts {
            let known = self.learned.get(&device).into_iter().flatten();
            let addresses = if device == from {
                let earlier = known.filter(|earlier| may_return(earlier, &addresses));
                unique_addresses(addresses.iter().chain(earlier))
            } else {
                unique_addresses(known.chain(&addresses))
            };
            if self.learned.contains_key(&device) || self.learned.len() < MEMBERS_MAX {
                self.learned.insert(device, addresses);
            }
        }
        self.learned != before
    }

    /// Adds an address that was found on the network. It is recent but not authenticated, so the known addresses are
    /// kept. Returns whether anything changed.
    pub(crate) fn add_discovered(&mut self, found: &Contact) -> bool {
        let Contact { device, addresses } = found;
        let before = self.addresses(*device);
        if addresses.iter().all(|address| before.contains(address)) {
            return false;
        }
        let known = self.learned.get(device).into_iter().flatten();
        let addresses = unique_addresses(addresses.iter().chain(known));
        self.learned.insert(*device, addresses);
        true
    }

    /// The contacts of those `members` for which any address is known.
    pub(crate) fn of(&self, members: impl Iterator<Item = DeviceId>) -> Vec<Contact> {
        let contacts = members.map(|device| Contact {
            device,
            addresses: self.addresses(device),
        });
        contacts
            .filter(|contact| !contact.addresses.is_empty())
            .collect()
    }

    /// Saves the learned addresses in `FILE`.
    pub(crate) fn save(&self) -> Result<(), NodeError> {
        let mut text = String::new();
        for (device, addresses) in &self.learned {
            // Writing to a String cannot fail.
            let _ = write!(text, "{device}");
            for address in addresses {
                let _ = write!(text, " {address}");
            }
            text.push('\n');
        }
        let written = files::replace(&self.path, text.as_bytes());
        written.map_err(io("could not write", &self.path))
    }
}

/// Whether a device that has the `current` addresses may get an `earlier` one back, because only a network of its
/// machine is down. For example, the VPN of the PC at home is off on the morning on which the laptop leaves. If the
/// laptop forgot that address, the two would not meet again before it comes home. Names and ports are settings instead.
fn may_return(earlier: &Address, current: &[Address]) -> bool {
    earlier.socket().is_some_and(|socket| {
        !socket.ip().is_loopback()
            && current
                .iter()
                .any(|address| address.port() == socket.port())
    })
}

/// The first `ADDRESSES_MAX` different addresses, in their order.
fn unique_addresses<'a>(addresses: impl IntoIterator<Item = &'a Address>) -> Vec<Address> {
    let mut unique = Vec::new();
    for address in addresses {
        if unique.len() < ADDRESSES_MAX && !unique.contains(address) {
            unique.push(address.clone());
        }
    }
    unique
}

/// Every address at which a socket bound to `local` can be reached, the `advertised` ones first. If it is bound to all
/// interfaces, all addresses of the machine follow, loopback last.
pub(crate) fn reachable_at(local: SocketAddr, advertised: &[Address]) -> Vec<Address> {
    if !local.ip().is_unspecified() {
        return unique_addresses(advertised.iter().chain([&local.into()]));
    }
    let interfaces = if_addrs::get_if_addrs().unwrap_or_default();
    let ips = interfaces.iter().map(if_addrs::Interface::ip);
    let is_usable = |ip: &IpAddr| match ip {
        IpAddr::V4(_) => true,
        // A link-local address needs its zone, which only this machine knows.
        IpAddr::V6(v6) => local.is_ipv6() && !v6.is_unicast_link_local(),
    };
    let mut ips: Vec<_> = ips.filter(is_usable).collect();
    ips.sort_by_key(|ip| (ip.is_loopback(), ip.is_ipv6()));
    let addresses: Vec<_> = ips
        .into_iter()
        .map(|ip| SocketAddr::new(ip, local.port()).into())
        .collect();
    unique_addresses(advertised.iter().chain(&addresses))
}

/// Removes those of this device's own addresses that another machine cannot use now: loopback addresses, and those of
/// interfaces that are down.
pub(crate) fn usable_by_others(mut addresses: Vec<Address>) -> Vec<Address> {
    let interfaces = if_addrs::get_if_addrs().unwrap_or_default();
    let is_down = |ip| {
        interfaces
            .iter()
            .any(|interface| interface.ip() == ip && !interface.is_oper_up())
    };
    addresses.retain(|address| {
        address
            .socket()
            .is_none_or(|socket| !socket.ip().is_loopback() && !is_down(socket.ip()))
    });
    addresses
}

#[cfg(test)]
mod tests {
    use super::*;

    fn contact(device: u8, addresses: &[&str]) -> Contact {
        Contact {
            device: DeviceId([device; 16]),
            addresses: addresses.iter().map(|text| text.parse().unwrap()).collect(),
        }
    }

    #[test]
    fn addresses_announced_by_a_device_itself_take_precedence() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::create_dir(folder.path().join(IDENTITY_FOLDER)).unwrap();
        let one = DeviceId([1; 16]);
        let two = DeviceId([2; 16]);
        let configured = vec![(two, vec!["10.0.0.2:1".parse().unwrap()])];
        let mut contacts = Contacts::read(folder.path(), configured.clone());
        assert!(contacts.add_reported(
            one,
            vec![contact(1, &["10.0.0.1:1"]), contact(2, &["10.0.0.2:2"])]
        ));
        assert!(contacts.add_reported(two, vec![contact(1, &["10.0.0.1:9"])]));
        assert!(!contacts.add_reported(two, vec![contact(1, &["10.0.0.1:9"])]));
        assert_eq!(
            contacts.addresses(one),
            contact(1, &["10.0.0.1:1", "10.0.0.1:9"]).addresses
        );
        assert!(contacts.add_reported(one, vec![contact(1, &["10.0.0.7:7"])]));
        contacts.save().unwrap();
        let again = Contacts::read(folder.path(), configured);
        for contacts in [contacts, again] {
            assert_eq!(
                contacts.of([one, two].into_iter()),
                [
                    contact(1, &["10.0.0.7:7"]),
                    contact(2, &["10.0.0.2:1", "10.0.0.2:2"])
                ]
            );
        }
    }

    #[test]
    fn the_address_of_a_network_that_is_down_is_kept_until_newer_ones_need_its_room() {
        let folder = tempfile::tempdir().unwrap();
        let one = DeviceId([1; 16]);
        let mut contacts = Contacts::read(folder.path(), Vec::new());
        let mut report = |addresses: &[&str]| {
            let has_changed = contacts.add_reported(one, vec![contact(1, addresses)]);
            (has_changed, contacts.addresses(one))
        };
        report(&["nas.example.org:1", "10.8.0.1:1", "10.0.0.1:1"]);
        let kept = contact(1, &["10.0.0.1:1", "10.8.0.1:1"]).addresses;
        assert_eq!(report(&["10.0.0.1:1"]), (true, kept.clone()));
        // Each change is passed on to all peers, so the same report must not be a change again.
        assert_eq!(report(&["10.0.0.1:1"]), (false, kept));

        for network in 0..100 {
            report(&[&format!("10.1.{network}.1:1")]);
        }
        let (_, known) = report(&["10.0.0.1:1"]);
        assert_eq!(known.len(), ADDRESSES_MAX);
        assert_eq!(
            known[..2],
            contact(1, &["10.0.0.1:1", "10.1.99.1:1"]).addresses
        );
    }

    #[test]
    fn a_wildcard_socket_lists_every_address_with_loopback_last() {
        let all = reachable_at("0.0.0.0:8788".parse().unwrap(), &[]);
        assert_eq!(all.last(), Some(&"127.0.0.1:8788".parse().unwrap()));
        let one = "127.0.0.1:5".parse().unwrap();
        assert_eq!(reachable_at(one, &[]), [one.into()]);
        let name = ["nas.example.org:9".parse().unwrap()];
        assert_eq!(reachable_at(one, &name), [name[0].clone(), one.into()]);
    }
}
