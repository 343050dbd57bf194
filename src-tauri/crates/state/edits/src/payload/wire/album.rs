//! Converts the settings of albums.

use super::proto::album_changed::Setting;
use super::{DecodeError, ids_from_wire, ids_to_wire, photo_id, proto};
use crate::album::{AlbumOrder, AlbumSetting, Link};
use crate::settings::SettingsError;

pub(super) fn to_wire((album, setting): &(String, AlbumSetting)) -> proto::AlbumChanged {
    let setting = match setting.clone() {
        AlbumSetting::Order(order) => Setting::Order(i32::from(match order {
            AlbumOrder::Oldest => proto::AlbumOrder::Oldest,
            AlbumOrder::Newest => proto::AlbumOrder::Newest,
            AlbumOrder::Name => proto::AlbumOrder::Name,
            AlbumOrder::Manual => proto::AlbumOrder::Manual,
        })),
        AlbumSetting::Cover(cover) => {
            Setting::Cover(cover.map(|id| id.0.to_vec()).unwrap_or_default())
        }
        AlbumSetting::Folder(folder) => Setting::Folder(folder.unwrap_or_default()),
        AlbumSetting::Search(search) => Setting::Search(search.unwrap_or_default()),
        AlbumSetting::Sequence(photos) => Setting::Sequence(proto::AlbumSequence {
            photos: ids_to_wire(&photos),
        }),
        AlbumSetting::Moved { photos, was_manual } => Setting::Moved(proto::AlbumMove {
            photos: ids_to_wire(&photos),
            was_manual,
        }),
        AlbumSetting::Link(hash, None) => Setting::LinkRevoked(hash.to_vec()),
        AlbumSetting::Link(hash, Some(link)) => Setting::Link(proto::AlbumLink {
            hash: hash.to_vec(),
            created_ms: link.created_ms,
            expires_ms: link.expires_ms,
            password_hash: link.password_hash,
            uploads: link.uploads,
            originals: link.originals,
        }),
    };
    proto::AlbumChanged {
        album: album.clone(),
        setting: Some(setting),
    }
}

pub(super) fn from_wire(
    changed: proto::AlbumChanged,
) -> Result<(String, AlbumSetting), DecodeError> {
    let text = |text: String| Some(text).filter(|text| !text.is_empty());
    let hash = |bytes: Vec<u8>| bytes.try_into().map_err(|_| SettingsError::Album);
    let setting = match changed.setting.ok_or(DecodeError::Newer)? {
        Setting::Order(order) => AlbumSetting::Order(match proto::AlbumOrder::try_from(order) {
            Ok(proto::AlbumOrder::Oldest) => AlbumOrder::Oldest,
            Ok(proto::AlbumOrder::Newest) => AlbumOrder::Newest,
            Ok(proto::AlbumOrder::Name) => AlbumOrder::Name,
            Ok(proto::AlbumOrder::Manual) => AlbumOrder::Manual,
            Err(_) => return Err(DecodeError::Newer),
        }),
        Setting::Cover(id) => {
            AlbumSetting::Cover((!id.is_empty()).then(|| photo_id(&id)).transpose()?)
        }
        Setting::Folder(folder) => AlbumSetting::Folder(text(folder)),
        Setting::Search(search) => AlbumSetting::Search(text(search)),
        Setting::Sequence(sequence) => AlbumSetting::Sequence(ids_from_wire(&sequence.photos)?),
        Setting::Moved(moved) => AlbumSetting::Moved {
            photos: ids_from_wire(&moved.photos)?,
            was_manual: moved.was_manual,
        },
        Setting::LinkRevoked(revoked) => AlbumSetting::Link(hash(revoked)?, None),
        Setting::Link(link) => AlbumSetting::Link(
            hash(link.hash)?,
            Some(Link {
                created_ms: link.created_ms,
                expires_ms: link.expires_ms,
                has_expired: false,
                password_hash: link.password_hash,
                uploads: link.uploads,
                originals: link.originals,
            }),
        ),
    };
    Ok((changed.album, setting))
}
