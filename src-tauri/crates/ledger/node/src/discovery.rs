//! Finds the household's other devices on the local network, and announces this device there, by multicast DNS and by
//! UDP broadcast. So two PCs find each other again after the router has given both new addresses.
//!
//! `Network` keeps a `Discovery` running. A new device, which has no node yet, calls `browse` instead.
//!
//! An announcement says only that a device with some id listens at some address. It can be forged, so it is just an
//! address to try: the device there must still prove its identity.

mod broadcast;
mod multicast;

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use futures_util::TryFutureExt;
use futures_util::future::{OptionFuture, join};
use kinfolio_chain::DeviceId;
use kinfolio_transport::Contact;
use parking_lot::Mutex;

use broadcast::Broadcast;
use multicast::Multicast;

/// The most devices that [`browse`] returns, and the most addresses that it collects for one device. Anybody on the
/// network can send announcements, so there must be a limit.
pub(crate) const BROWSED_MAX: usize = 64;

/// The devices that are heard within `time`, by multicast or by broadcast.
pub(crate) async fn browse(time: Duration) -> Vec<Contact> {
    let heard = Mutex::new(BTreeMap::<DeviceId, Contact>::new());
    let note = |contact: Contact| {
        let mut heard = heard.lock();
        let has_room = heard.len() < BROWSED_MAX;
        match heard.entry(contact.device) {
            Entry::Occupied(mut known) => {
                // The newest addresses go first.
                let addresses = &mut known.get_mut().addresses;
                addresses.retain(|address| !contact.addresses.contains(address));
                addresses.splice(..0, contact.addresses);
                addresses.truncate(BROWSED_MAX);
            }
            Entry::Vacant(new) if has_room => drop(new.insert(contact)),
            Entry::Vacant(_) => {}
        }
    };
    let by_multicast = Multicast::listen(note)
        .inspect_err(|error| tracing::warn!(%error, "other devices cannot be found by multicast"));
    let by_broadcast = Broadcast::ask_all(note)
        .inspect_err(|error| tracing::warn!(%error, "other devices cannot be found by broadcast"));
    // Each method listens until the time is over, unless it fails.
    let _ = tokio::time::timeout(time, join(by_multicast, by_broadcast)).await;
    heard.into_inner().into_values().collect()
}

/// Announces this device and listens for other devices until it is dropped. A method that could not be started on this
/// machine is `None`.
#[derive(Default)]
pub(crate) struct Discovery {
    multicast: Option<Multicast>,
    broadcast: Option<Broadcast>,
}

impl Discovery {
    /// Announces that `device` listens at `local`, unless that is loopback, which other machines cannot reach.
    pub(crate) fn start(device: DeviceId, local: SocketAddr) -> Self {
        if local.ip().is_loopback() {
            return Self::default();
        }
        let warn = |way: &str, error: &dyn std::error::Error| {
            tracing::warn!(%error, "other devices cannot be found by {way}");
        };
        let any = (Ipv4Addr::UNSPECIFIED, broadcast::PORT).into();
        Self {
            multicast: Multicast::announce(device, local)
                .inspect_err(|error| warn("multicast", error))
                .ok(),
            broadcast: Broadcast::bind(any, device, local.port())
                .inspect_err(|error| warn("broadcast", error))
                .ok(),
        }
    }

    /// Announces this device by broadcast, so that members which multicast has not found reply.
    pub(crate) fn search(&self, local: SocketAddr) {
        if let Some(broadcast) = &self.broadcast {
            broadcast.announce(local);
        }
    }

    /// Waits for the next device that is found. `is_member` filters only broadcasts, so the result may be a stranger.
    pub(crate) async fn next(&self, is_member: impl Fn(DeviceId) -> bool) -> Contact {
        let multicast = OptionFuture::from(self.multicast.as_ref().map(Multicast::next));
        let broadcast = OptionFuture::from(
            self.broadcast
                .as_ref()
                .map(|broadcast| broadcast.next(is_member)),
        );
        tokio::select! {
            Some(contact) = multicast => contact,
            Some(contact) = broadcast => contact,
            else => std::future::pending().await,
        }
    }
}
