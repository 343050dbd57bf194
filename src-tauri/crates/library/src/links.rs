//! Links with which visitors see one album. They belong to the household, so every device accepts them.
//!
//! The ledger has only the hashes of a link's secret and password. A [`Visit`] is the only way from a secret to photos.
//!
//! A link that was made after a rename stays with the new name if the rename is undone, and then shows nothing. An
//! error of the library reaches visitors only as its status, with the code `unavailable`.

mod error;
mod visit;

use kinfolio_access::password;
use kinfolio_catalog::Span;
use kinfolio_catalog::album::{AlbumSetting, Link, LinkHash};
use kinfolio_common::hex_id;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::settings;
use kinfolio_core::writing::held;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_environment::{now_ms, random};
use sha2::{Digest, Sha256};

use crate::{Library, albums};

pub use error::LinkError;
pub use visit::Visit;

/// Most links of a household, including expired ones.
const LINKS_MAX: usize = 1_000;

hex_id!(
    /// The beginning of a link's hash. It gives no access.
    LinkId, 8, "a link id"
);

/// What a new link allows.
#[derive(Clone, Debug)]
pub struct NewLink {
    /// The album's name.
    pub album: String,
    /// How long it works.
    pub lifetime: Span,
    /// What visitors have to enter.
    pub password: Option<String>,
    /// [`Link::uploads`]
    pub uploads: bool,
    /// [`Link::originals`]
    pub originals: bool,
}

/// A link with its album.
#[derive(Clone, Debug)]
pub struct Listed {
    /// The album's current name.
    pub album: String,
    /// What the ledger records.
    pub link: Link,
    hash: LinkHash,
}

impl Listed {
    /// Its id.
    pub fn id(&self) -> LinkId {
        LinkId(std::array::from_fn(|at| self.hash[at]))
    }

    /// Whether its time is over.
    pub fn is_expired(&self) -> bool {
        self.link.expires_ms <= now_ms()
    }
}

fn hash(secret: &str) -> LinkHash {
    Sha256::digest(secret).into()
}

/// The household's links by album, including expired ones.
///
/// # Errors
/// The catalogue cannot be read.
pub fn list(library: &Library) -> Result<Vec<Listed>> {
    let mut links = Vec::new();
    for (name, album) in albums::settings(library)?.iter() {
        let listed = |(hash, link): (&LinkHash, &Link)| Listed {
            album: name.clone(),
            link: link.clone(),
            hash: *hash,
        };
        links.extend(album.links.iter().map(listed));
    }
    Ok(links)
}

/// Creates a link with a secret of 128 random bits. Returns its address, which is known only now.
///
/// # Errors
/// The household has no public address, the album is unknown, the password is too short, or the ledger cannot write.
pub async fn create(
    library: &Library,
    new: NewLink,
) -> Result<(String, Listed, CommitState), LinkError> {
    let address = settings(library.core())
        .public_address
        .ok_or(LinkError::NoAddress)?;
    let album = albums::known(library, &new.album).await?;
    if list(library)?.len() >= LINKS_MAX {
        let what = "links";
        let max = LINKS_MAX;
        return Err(LibraryError::TooMany { what, max }.into());
    }
    let password_hash = match new.password {
        Some(given) => Some(password::hashed(library.access(), &given).await?),
        None => None,
    };
    let secret = hex::encode(random::<16>());
    let created_ms = now_ms();
    let link = Link {
        created_ms,
        expires_ms: created_ms.saturating_add_unsigned(new.lifetime.as_seconds() * 1000),
        password_hash,
        uploads: new.uploads,
        originals: new.originals,
    };
    let hash = hash(&secret);
    let state = albums::write(
        library,
        &album,
        vec![AlbumSetting::Link(hash, Some(link.clone()))],
    )
    .await?;
    // Browsers do not send the part after `#`, so it is in no proxy's log.
    Ok((
        format!("{address}/share#{secret}"),
        Listed { album, link, hash },
        state,
    ))
}

/// Revokes a link: here at once, on other devices when they learn of it. What has waited for it is applied.
///
/// # Errors
/// There is no such link, or the ledger cannot write.
pub async fn revoke(library: &Library, id: LinkId) -> Result<CommitState, LinkError> {
    let listed = list(library)?
        .into_iter()
        .find(|listed| listed.id() == id)
        .ok_or(LinkError::Unknown)?;
    let revocation = vec![AlbumSetting::Link(listed.hash, None)];
    let state = albums::write(library, &listed.album, revocation).await?;
    held::release(library.core()).await;
    Ok(state)
}
