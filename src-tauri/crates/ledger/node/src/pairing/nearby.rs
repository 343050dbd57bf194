//! Finds the devices in this network that invite others, so that a new PC can list the households to join, and nobody
//! has to type an invitation.
//!
//! `discovery` finds all devices. Each one is then asked whether it offers an invitation nearby, and only such a device
//! answers with its household's name.

use std::collections::BTreeMap;
use std::time::Duration;

use ed25519_dalek::SigningKey;
use futures_util::future::join_all;
use kinfolio_chain::DeviceId;
use kinfolio_chain::config::is_legible;
use kinfolio_transport::{Contact, Identity, Inviter, JoinError};
use parking_lot::Mutex;
use tokio::time::{Instant, timeout};

use crate::discovery::{self, BROWSED_MAX};
use crate::error::NodeError;

/// The environment variable that lists the devices to ask instead of those that announce themselves, as `ID@ADDRESS`
/// with commas between.
const VARIABLE: &str = "KINFOLIO_NEARBY";

/// How long announcements are collected.
const LISTEN_FOR: Duration = Duration::from_millis(1500);

/// How long a device has to answer.
const ANSWER_WITHIN: Duration = Duration::from_secs(3);

/// A device is still asked for this long after it was last heard or has last answered.
const REMEMBERED_FOR: Duration = Duration::from_mins(2);

/// A device that was heard this recently is probably still on.
const PROBABLY_ON_FOR: Duration = Duration::from_secs(10);

/// Repeated searches for devices that invite others.
///
/// It remembers whom it has heard. Wi-Fi often loses the packets of a whole search, and the household would otherwise
/// vanish from the list just as somebody chooses it.
#[derive(Debug, Default)]
pub struct NearbySearch {
    /// Each device with the time of its last sign of life.
    known: Mutex<BTreeMap<DeviceId, (Contact, Instant)>>,
}

/// The result of one search.
#[derive(Debug, Default)]
pub struct Nearby {
    /// The devices that invite others, by the names of their households.
    pub inviters: Vec<(Contact, Inviter)>,
    /// How many devices were heard but accept no connection. A firewall is the likely cause.
    pub unreachable: usize,
}

/// What a device has answered when it was asked whether it invites others.
enum Answer {
    Invites(Inviter),
    DoesNotInvite,
    Unreachable,
}

impl NearbySearch {
    /// Listens for announcements for a moment, and asks all devices that are known by then.
    ///
    /// # Errors
    /// No key can be made.
    pub async fn search(&self) -> Result<Nearby, NodeError> {
        let heard = match kinfolio_environment::text_variable(VARIABLE) {
            Some(list) => list.split(',').filter_map(parse).collect(),
            None => discovery::browse(LISTEN_FOR).await,
        };
        self.ask(heard).await
    }

    /// Asks the devices that were just `heard`, and those of earlier searches.
    ///
    /// # Errors
    /// No key can be made.
    pub async fn ask(&self, heard: Vec<Contact>) -> Result<Nearby, NodeError> {
        // The new device may have no key yet, so it asks with a temporary one.
        let identity = &Identity::new(&SigningKey::from_bytes(&kinfolio_environment::random()))?;
        let asked = self
            .remember(heard)
            .into_iter()
            .map(|(contact, heard_at)| async move {
                let is_probably_on = heard_at.elapsed() < PROBABLY_ON_FOR;
                (
                    ask_device(identity, &contact).await,
                    contact,
                    is_probably_on,
                )
            });
        let mut nearby = Nearby::default();
        for (answer, contact, is_probably_on) in join_all(asked).await {
            match answer {
                Answer::Invites(inviter) => nearby.inviters.push((contact, inviter)),
                Answer::Unreachable if is_probably_on => nearby.unreachable += 1,
                Answer::DoesNotInvite | Answer::Unreachable => {}
            }
        }
        self.remember(
            nearby
                .inviters
                .iter()
                .map(|(contact, _)| contact.clone())
                .collect(),
        );
        nearby.inviters.sort_by_key(|(contact, inviter)| {
            (
                inviter.household.clone(),
                inviter.name.clone(),
                contact.device,
            )
        });
        Ok(nearby)
    }

    /// The addresses of a device from a recent search.
    pub fn contact(&self, device: DeviceId) -> Option<Contact> {
        self.known
            .lock()
            .get(&device)
            .map(|(contact, _)| contact.clone())
    }

    /// Notes that these devices are on now. Returns all that are known.
    fn remember(&self, contacts: Vec<Contact>) -> Vec<(Contact, Instant)> {
        let mut known = self.known.lock();
        known.retain(|_, (_, heard_at)| heard_at.elapsed() < REMEMBERED_FOR);
        for contact in contacts {
            if known.len() < BROWSED_MAX || known.contains_key(&contact.device) {
                known.insert(contact.device, (contact, Instant::now()));
            }
        }
        known.values().cloned().collect()
    }
}

/// Asks one device whether it invites others. An answer with control or invisible characters in a name counts as no
/// invitation.
async fn ask_device(identity: &Identity, contact: &Contact) -> Answer {
    let asked = kinfolio_transport::look(identity, contact.device, &contact.addresses);
    match timeout(ANSWER_WITHIN, asked).await {
        Ok(Ok(inviter)) if is_legible(&inviter.household) && is_legible(&inviter.name) => {
            Answer::Invites(inviter)
        }
        Ok(Err(JoinError::Unreachable(_))) | Err(_) => Answer::Unreachable,
        Ok(_) => Answer::DoesNotInvite,
    }
}

/// The devices in this network that invite others, after a single search.
///
/// # Errors
/// No key can be made.
pub async fn inviters_nearby() -> Result<Vec<(Contact, Inviter)>, NodeError> {
    Ok(NearbySearch::default().search().await?.inviters)
}

/// Those of `contacts` that invite others.
///
/// # Errors
/// No key can be made.
pub async fn inviters_among(contacts: Vec<Contact>) -> Result<Vec<(Contact, Inviter)>, NodeError> {
    Ok(NearbySearch::default().ask(contacts).await?.inviters)
}

/// Parses one `ID@ADDRESS` of `VARIABLE`.
fn parse(text: &str) -> Option<Contact> {
    let (device, address) = text.trim().split_once('@')?;
    Some(Contact {
        device: device.parse().ok()?,
        addresses: vec![address.parse().ok()?],
    })
}
