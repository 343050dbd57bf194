//! How this device uses the network, how far its transfers are, and why a device is behind.

use std::collections::BTreeMap;
use std::num::NonZeroU64;

use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::household::peers::others;
use kinfolio_node::{Address, DeviceId, MemberStatus, Node, Role};
use serde::{Deserialize, Serialize};

use crate::Library;
use crate::error::HouseholdError;

/// The lowest upload limit in bytes a second: 0.1 Mbit/s. Below it, the other devices would give up waiting.
const UPLOAD_LIMIT_MIN: u64 = 12_500;

/// The content of `network.json`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct NetworkSettings {
    paused: bool,
    upload_limit: Option<NonZeroU64>,
    /// By the id of the device.
    addresses: BTreeMap<String, String>,
}

impl NetworkSettings {
    pub(crate) fn read(layout: &Layout) -> Result<Self> {
        Ok(StateFile::json(layout.network())
            .read_if_intact()?
            .unwrap_or_default())
    }

    pub(crate) fn apply(&self, node: &Node) {
        node.limit_traffic(self.paused, self.upload_limit);
        let parse = |(device, address): (&String, &String)| {
            Some((device.parse().ok()?, address.parse().ok()?))
        };
        node.set_entered_addresses(self.addresses.iter().filter_map(parse).collect());
    }
}

async fn change(
    library: &Library,
    change: impl FnOnce(&mut NetworkSettings) + Send + 'static,
) -> Result<()> {
    let here = library.clone();
    let save = move || {
        let mut settings = here.inner.network.lock();
        let mut new = settings.clone();
        change(&mut new);
        StateFile::json(here.core().layout().network()).write(&new)?;
        new.apply(here.core().node());
        *settings = new;
        Ok(())
    };
    library.core().tasks().blocking(save).await
}

/// Pauses or continues copying on this device, and limits its uploads in bytes a second. 0 removes the limit.
///
/// # Errors
/// The limit is too low, or the settings cannot be saved.
pub async fn limit_transfers(
    library: &Library,
    paused: Option<bool>,
    upload_limit: Option<u64>,
) -> Result<()> {
    if let Some(1..UPLOAD_LIMIT_MIN) = upload_limit {
        return Err(HouseholdError::LimitTooLow.into());
    }
    let set = move |settings: &mut NetworkSettings| {
        settings.paused = paused.unwrap_or(settings.paused);
        settings.upload_limit = upload_limit.map_or(settings.upload_limit, NonZeroU64::new);
    };
    change(library, set).await
}

/// Sets where this device looks for another one first. An empty text removes the address.
///
/// # Errors
/// There is no such device, the text is not an address, or the settings cannot be saved.
pub async fn set_address(library: &Library, device: DeviceId, text: &str) -> Result<()> {
    super::member(&library.core().node().status(), device)?;
    let is_usable = |address: &Address| {
        address.port() != 0 && address.socket().is_none_or(|at| !at.ip().is_unspecified())
    };
    let address = match text.trim() {
        "" => None,
        text => Some(
            Address::parse_with_port(text, super::PEER_PORT)
                .ok()
                .filter(is_usable)
                .ok_or(HouseholdError::BadAddress)?,
        ),
    };
    let set = move |settings: &mut NetworkSettings| {
        settings.addresses.remove(&device.to_string());
        settings
            .addresses
            .extend(address.map(|address| (device.to_string(), address.to_string())));
    };
    change(library, set).await
}

/// The address that a person has entered for a device.
pub(super) fn entered_address(library: &Library, device: DeviceId) -> Option<String> {
    library
        .inner
        .network
        .lock()
        .addresses
        .get(&device.to_string())
        .cloned()
}

/// The transfers in one direction.
#[derive(Clone, Copy, Debug)]
pub struct Flow {
    /// Their recent speed.
    pub bytes_per_second: u64,
    /// About how much is left.
    pub bytes_left: u64,
}

/// The transfers of this device.
#[derive(Clone, Copy, Debug)]
pub struct Transfers {
    /// Whether copying is paused.
    pub paused: bool,
    /// The limit of its uploads in bytes a second.
    pub upload_limit: Option<NonZeroU64>,
    /// To the devices in reach and to a cloud.
    pub sending: Flow,
    /// From other devices and from the backup.
    pub receiving: Flow,
}

/// The transfers of this device now.
pub fn transfers(library: &Library) -> Transfers {
    let traffic = library.core().node().traffic();
    let cloud = kinfolio_backup::status(library.backup()).filter(|backup| {
        backup
            .backup
            .as_ref()
            .is_some_and(|at| !at.starts_with("file:"))
    });
    let for_cloud = cloud.map_or(0, |cloud| cloud.waiting.unwrap_or(0) * cloud.mean_bytes);
    let receivers = others(library.core()).filter(|one| one.reachable && !one.paused);
    let state = traffic.state();
    Transfers {
        paused: state.paused,
        upload_limit: state.upload_limit,
        sending: Flow {
            bytes_per_second: traffic.upload_speed(),
            bytes_left: receivers
                .map(|one| one.bytes_left)
                .fold(for_cloud, u64::saturating_add),
        },
        receiving: Flow {
            bytes_per_second: traffic.download_speed(),
            bytes_left: state.bytes_left,
        },
    }
}

/// Why a device does not have everything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Behind {
    /// This device has no network.
    NoNetwork,
    /// Neither of the two can reach the other.
    Unreachable,
    /// It is fetching blocks.
    CatchingUp,
    /// Copying is paused there.
    Paused,
    /// Copying is paused on another device.
    PausedElsewhere,
    /// It has originals to download.
    Copying,
}

/// Why a member is behind, unless its `trouble` or a full disk explains that. `own` are this device's addresses.
pub(super) fn behind(
    member: &MemberStatus,
    all: &[MemberStatus],
    own: Option<&[Address]>,
) -> Option<Behind> {
    if member.role == Role::Bucket
        || member.trouble.is_some()
        || member.reachable && member.disk_full
    {
        return None;
    }
    let in_reach = || all.iter().filter(|one| one.reachable);
    let height = |one: &MemberStatus| one.tip.map(|tip| tip.height);
    Some(if !member.reachable {
        // A single command does not look for the others.
        if own?.is_empty() {
            Behind::NoNetwork
        } else {
            Behind::Unreachable
        }
    } else if member.paused {
        Behind::Paused
    } else if member.bytes_left == 0 {
        in_reach()
            .any(|one| height(one) > height(member))
            .then_some(Behind::CatchingUp)?
    } else if in_reach().any(|one| one.paused) {
        Behind::PausedElsewhere
    } else {
        Behind::Copying
    })
}
