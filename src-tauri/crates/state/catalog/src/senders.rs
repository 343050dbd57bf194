//! Where photos come from: phones, programs, the guests of a link, and the devices on which somebody imports.

use kinfolio_edits::photo::PhotoFile;

use crate::{CatalogError, View, tables};

/// What kind of sender something is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SenderKind {
    /// A device of the household, on which somebody has imported.
    Device,
    /// A phone, or a program with a token.
    Phone,
    /// The visitors of a shared album.
    Guests,
}

/// A sender that the household still has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedSender {
    /// The first eight bytes of the id of a device, or of the hash of a token or link.
    pub key: u64,
    /// The name of the device, the token or the link's album.
    pub name: String,
    /// What it is.
    pub kind: SenderKind,
}

/// The [key](NamedSender::key) of an id or a hash.
pub fn sender_key(id: &[u8]) -> u64 {
    u64::from_be_bytes(id.first_chunk().copied().unwrap_or_default())
}

/// The [key](NamedSender::key) of what has sent a photo. An app with the admin's token counts as the device.
pub fn sender_key_of(photo: &PhotoFile) -> u64 {
    let sender = photo
        .sender
        .map(|sender| sender_key(&sender.0))
        .filter(|key| *key != 0);
    sender.unwrap_or_else(|| sender_key(&photo.added_by.0))
}

impl View {
    /// All of them. Removed tokens have lost their names, and the guests of a link that has ended have not.
    pub fn senders(&self) -> Result<Vec<NamedSender>, CatalogError> {
        let named = |id: &[u8], name: String, kind| NamedSender {
            key: sender_key(id),
            name,
            kind,
        };
        let mut senders = Vec::new();
        for (id, name) in self.devices()? {
            senders.push(named(&id.0, name, SenderKind::Device));
        }
        for (hash, (token, _)) in self.tokens()? {
            senders.push(named(&hash, token.name, SenderKind::Phone));
        }
        for key in [tables::LISTS_KEY, tables::FORMER_LISTS_KEY] {
            let links = self.lists_under(key)?.into_iter();
            for (id, link) in links.filter(|(_, link)| !link.list.is_in_cloud) {
                let name = link.album.unwrap_or(link.list.title);
                senders.push(named(&id.0, name, SenderKind::Guests));
            }
        }
        Ok(senders)
    }
}
