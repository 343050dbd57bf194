//! Follows the addresses at which this device can be reached, so that `Network` can announce a change.
//!
//! A connection can last for weeks, and a VPN may start during that time. A laptop has to hear of the VPN's address
//! while it is still at home, because multicast and broadcasts do not find a device through a VPN.

use std::net::SocketAddr;
use std::time::Duration;

use kinfolio_transport::Address;
use tokio::time::Instant;

use crate::contacts::reachable_at;

/// How often the system is asked for the machine's addresses.
const CHECK_EVERY: Duration = Duration::from_secs(5);

/// This device's addresses, as its peers know them.
#[derive(Debug, Default)]
pub(super) struct OwnAddresses {
    list: Vec<Address>,
    due: Option<Instant>,
}

impl OwnAddresses {
    /// The addresses at the last [`update`](Self::update).
    pub(super) fn list(&self) -> &[Address] {
        &self.list
    }

    /// When to update them next. `None` if they cannot change, because the listener is bound to one address.
    pub(super) fn due(&self) -> Option<Instant> {
        self.due
    }

    /// Finds the addresses of the listener at `local`, and returns whether they have changed.
    pub(super) fn update(&mut self, local: SocketAddr, advertised: &[Address]) -> bool {
        self.due = local
            .ip()
            .is_unspecified()
            .then(|| Instant::now() + CHECK_EVERY);
        let before = std::mem::replace(&mut self.list, reachable_at(local, advertised));
        before != self.list
    }
}
