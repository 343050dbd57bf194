//! Finds the devices in this network that invite others.

use std::time::Duration;

use ed25519_dalek::SigningKey;
use futures_util::future::join_all;
use kinfolio_chain::config::is_legible;
use kinfolio_transport::{Contact, Identity, Inviter};

use crate::discovery;
use crate::error::NodeError;

/// Lists the devices to ask instead of those that announce themselves, as `ID@ADDRESS` with commas between.
const VARIABLE: &str = "KINFOLIO_NEARBY";

/// How long announcements are collected.
const LISTEN_FOR: Duration = Duration::from_millis(1500);

/// How long a device has to answer.
const ANSWER_WITHIN: Duration = Duration::from_secs(3);

/// The devices in this network that invite others, by the names of their households.
///
/// # Errors
/// No key can be made.
pub async fn inviters_nearby() -> Result<Vec<(Contact, Inviter)>, NodeError> {
    let contacts = match kinfolio_environment::text_variable(VARIABLE) {
        Some(list) => list.split(',').filter_map(parse).collect(),
        None => discovery::browse(LISTEN_FOR).await,
    };
    inviters_among(contacts).await
}

/// Those of `contacts` that invite others.
///
/// # Errors
/// No key can be made.
pub async fn inviters_among(contacts: Vec<Contact>) -> Result<Vec<(Contact, Inviter)>, NodeError> {
    let identity = &Identity::new(&SigningKey::from_bytes(&kinfolio_environment::random()))?;
    let ask = |contact: Contact| async move {
        let asked = kinfolio_transport::look(identity, contact.device, &contact.addresses);
        let inviter = tokio::time::timeout(ANSWER_WITHIN, asked)
            .await
            .ok()?
            .ok()?;
        (is_legible(&inviter.household) && is_legible(&inviter.name)).then_some((contact, inviter))
    };
    let mut found = Vec::from_iter(
        join_all(contacts.into_iter().map(ask))
            .await
            .into_iter()
            .flatten(),
    );
    found.sort_by_key(|(contact, inviter)| {
        (
            inviter.household.clone(),
            inviter.name.clone(),
            contact.device,
        )
    });
    Ok(found)
}

fn parse(text: &str) -> Option<Contact> {
    let (device, address) = text.trim().split_once('@')?;
    Some(Contact {
        device: device.parse().ok()?,
        addresses: vec![address.parse().ok()?],
    })
}
