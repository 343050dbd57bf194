//! What is new in the library, and who has sent it.

use kinfolio_library::arrivals::{Batch, Counted};
use kinfolio_library::catalog::senders::SenderKind;
use serde::Serialize;

use super::search::SearchResults;

/// The phones, programs, links and devices from which photos have come.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Senders {
    /// All that have photos.
    pub senders: Vec<SenderBody>,
}

/// Where photos have come from.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SenderBody {
    /// 16 hex digits. `sender:` finds its photos by this, or by its name.
    pub id: String,
    /// What it is.
    pub kind: SenderKindBody,
    /// The name of the phone, program or device, or of the album that guests have added to. Empty if it was removed.
    pub name: String,
    /// The number of its photos and videos, also in the archive and the trash. Hidden ones are not counted.
    pub total: u64,
    /// How many of those came today or on the two days before.
    pub latest: u64,
}

/// What a sender is.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum SenderKindBody {
    /// The device that answers.
    ThisDevice,
    /// Another device of the household.
    Device,
    /// A phone, or a program with a token.
    Phone,
    /// The visitors of a link.
    Guests,
    /// A device, token or link that the household does not have any more.
    Removed,
}

/// The id of the sender with this key.
pub fn sender_id(key: u64) -> String {
    format!("{key:016x}")
}

impl From<Counted> for SenderBody {
    fn from(sender: Counted) -> Self {
        Self {
            id: sender_id(sender.key),
            kind: match sender.named.as_ref().map(|named| named.kind) {
                _ if sender.is_here => SenderKindBody::ThisDevice,
                Some(SenderKind::Device) => SenderKindBody::Device,
                Some(SenderKind::Phone) => SenderKindBody::Phone,
                Some(SenderKind::Guests) => SenderKindBody::Guests,
                None => SenderKindBody::Removed,
            },
            name: sender.named.map(|named| named.name).unwrap_or_default(),
            total: sender.total,
            latest: sender.latest,
        }
    }
}

/// A page of the photos that were added in 30 days, up to the last day on which any were.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RecentlyAdded {
    /// All batches, the latest first. The photos of all pages are in this order.
    pub batches: Vec<BatchBody>,
    /// The query that finds all these photos.
    pub query: String,
    /// The page.
    pub page: SearchResults,
}

/// The photos that one sender added on one day.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BatchBody {
    /// Such as `2026-03-11`.
    pub day: String,
    /// The id of the sender.
    pub sender: String,
    /// The number of its photos.
    pub count: usize,
}

impl From<Batch> for BatchBody {
    fn from(batch: Batch) -> Self {
        Self {
            day: batch.day.known_part(),
            sender: sender_id(batch.sender),
            count: batch.count,
        }
    }
}
