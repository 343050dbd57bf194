//! Immich's ids and times. Ids are computed from what they name, so all devices give the same ones.

use jiff::Timestamp;
use kinfolio_library::Library;
use kinfolio_library::catalog::{SenderId, Sha1};
use kinfolio_library::phones::uploads::{self, Hashed};
use sha2::{Digest, Sha256};

use crate::Refusal;

/// The bytes before the first that a UUID changes.
const UNCHANGED_BYTES: usize = 6;

/// The first 16 bytes as a UUID of version 4, which the description requires.
fn uuid(hash: &[u8]) -> String {
    let mut bytes: [u8; 16] = hash.first_chunk().copied().unwrap_or_default();
    (bytes[6], bytes[8]) = (bytes[6] & 0x0f | 0x40, bytes[8] & 0x3f | 0x80);
    [0..4, 4..6, 6..8, 8..10, 10..16]
        .map(|part| hex::encode(&bytes[part]))
        .join("-")
}

pub(crate) fn of_asset(sha1: &Sha1) -> String {
    uuid(sha1)
}

pub(crate) fn of_name(name: &str) -> String {
    uuid(&Sha256::digest(name))
}

pub(crate) fn of_user(sender: SenderId) -> String {
    uuid(&Sha256::digest(sender.0))
}

/// The photo of each id, if there is one.
pub(crate) async fn assets(
    library: &Library,
    ids: &[String],
) -> Result<Vec<Option<Hashed>>, Refusal> {
    let beginning = |id: &String| {
        let mut bytes = hex::decode(id.replace('-', "")).unwrap_or_default();
        bytes.resize(UNCHANGED_BYTES, 0);
        bytes
    };
    let found = uploads::with_sha1(library.phones(), ids.iter().map(beginning).collect()).await?;
    let exact = |(id, found): (&String, Vec<Hashed>)| {
        found
            .into_iter()
            .find(|(_, sha1)| of_asset(sha1).eq_ignore_ascii_case(id))
    };
    Ok(ids.iter().zip(found).map(exact).collect())
}

/// Unix milliseconds as a text.
pub(crate) fn time(ms: i64) -> String {
    format!("{:.3}", Timestamp::from_millisecond(ms).unwrap_or_default())
}
