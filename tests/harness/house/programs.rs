//! Finds out whether the real programs of a test have finished, by asking each on its own socket.

use std::cell::RefCell;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Weak};

use serde_json::Value;

use crate::http::Client;
use crate::library::TIMEOUT;

thread_local! {
    /// The sockets of the nodes that this test has started.
    static SOCKETS: RefCell<Vec<Weak<PathBuf>>> = const { RefCell::new(Vec::new()) };
}

/// What one node says about itself.
struct Device {
    ledger: Value,
    activity: Value,
}

/// Counts a node among the devices that are on, as long as the result lives.
pub(crate) fn register(socket: PathBuf) -> Arc<PathBuf> {
    let socket = Arc::new(socket);
    SOCKETS.with_borrow_mut(|sockets| sockets.push(Arc::downgrade(&socket)));
    socket
}

/// Waits until two rounds of questions find nothing under way and no change in between. Messages between real programs
/// cannot be seen, so the devices of a household must reach each other and agree.
pub(super) fn settle() -> Result<(), String> {
    let sockets: Vec<_> = SOCKETS.with_borrow(|all| all.iter().filter_map(Weak::upgrade).collect());
    let mut reason = String::new();
    let mut before = None;
    let settled = crate::poll(TIMEOUT, || {
        let devices: Vec<_> = sockets.iter().map(|socket| Device::ask(socket)).collect();
        if let Some(found) = devices.iter().find_map(|one| one.under_way(&devices)) {
            reason = found;
            before = None;
            return None;
        }
        "something keeps changing".clone_into(&mut reason);
        let changes = devices.iter().map(|one| one.activity["changes"].clone());
        let changes: Vec<_> = changes.collect();
        (before.replace(changes.clone()) == Some(changes)).then_some(())
    });
    settled.ok_or(reason)
}

impl Device {
    fn ask(socket: &Path) -> Self {
        let client = Client::at_socket(socket);
        Self {
            ledger: client.get("/api/v1/ledger").is(200).json(),
            activity: client.get("/testing/activity").is(200).json(),
        }
    }

    /// What it still has to do, if anything.
    fn under_way(&self, all: &[Self]) -> Option<String> {
        let name = &self.ledger["device"]["name"];
        let work = self.activity["under_way"].as_array()?;
        if !work.is_empty() {
            return Some(format!("{name} is busy with {work:?}"));
        }
        if self.ledger["quorum"] == true && self.ledger["pending"] != 0 {
            return Some(format!("{name} has pending edits"));
        }
        self.ledger["members"]
            .as_array()?
            .iter()
            .find_map(|member| {
                let is_it = |other: &&Self| other.ledger["device"]["id"] == member["id"];
                let other = all.iter().find(is_it)?;
                let is_together =
                    member["reachable"] == true && other.ledger["tip"] == self.ledger["tip"];
                (!is_together).then(|| format!("{name} has not caught up with {}", member["name"]))
            })
    }
}
