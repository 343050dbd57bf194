//! The links that are up, and which one to use: the newest of each device.

use std::collections::BTreeMap;

use kinfolio_chain::DeviceId;

use crate::convert::Encoded;
use crate::link::LinkId;
use crate::message::PeerMessage;
use crate::outbox::{LinkSender, SendError};

/// The links of a node, based on its [`LinkEvent`](crate::LinkEvent)s.
#[derive(Debug, Default)]
pub struct Links {
    /// In the order of the links' ids, oldest first; never empty.
    up: BTreeMap<DeviceId, Vec<LinkSender>>,
}

impl Links {
    /// Adds a link. Returns whether it is the first one to its device.
    pub fn up(&mut self, link: LinkSender) -> bool {
        let links = self.up.entry(link.device()).or_default();
        links.push(link);
        links.sort_by_key(LinkSender::id);
        links.len() == 1
    }

    /// Removes a link. Returns whether it was the last one to its device.
    pub fn down(&mut self, device: DeviceId, link_id: LinkId) -> bool {
        let Some(links) = self.up.get_mut(&device) else {
            return false;
        };
        links.retain(|link| link.id() != link_id);
        let gone = links.is_empty();
        if gone {
            self.up.remove(&device);
        }
        gone
    }

    /// Closes every link to `device`, which is no longer a member.
    pub fn close(&mut self, device: DeviceId) {
        self.up.remove(&device);
    }

    /// Sends a message to `device`.
    ///
    /// # Errors
    /// [`SendError`]. The message is lost, as any message may be.
    pub fn send(&self, device: DeviceId, message: &PeerMessage) -> Result<(), SendError> {
        self.send_encoded(device, message.encode()?)
    }

    /// Sends an encoded message to `device`.
    ///
    /// # Errors
    /// As [`Links::send`].
    pub fn send_encoded(&self, device: DeviceId, message: Encoded) -> Result<(), SendError> {
        match self.up.get(&device).and_then(|links| links.last()) {
            Some(link) => link.send_encoded(message),
            None => Err(SendError::Closed { device }),
        }
    }

    /// Sends a message on every link to `device`. The links may lead to different processes, for
    /// example to a copy of the device.
    ///
    /// # Errors
    /// As [`Links::send`], if one of the links fails.
    pub fn send_on_all(&self, device: DeviceId, message: &PeerMessage) -> Result<(), SendError> {
        let message = message.encode()?;
        let Some(links) = self.up.get(&device) else {
            return Err(SendError::Closed { device });
        };
        let mut sent = Ok(());
        for link in links {
            sent = sent.and(link.send_encoded(message.clone()));
        }
        sent
    }

    /// Every device with a link, in the order of their ids.
    pub fn devices(&self) -> impl Iterator<Item = DeviceId> + '_ {
        self.up.keys().copied()
    }
}
