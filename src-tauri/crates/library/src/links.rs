//! Links with which visitors see one album. They belong to the household, so every device accepts them.
//!
//! The ledger has only the hashes of a link's secret and password. A [`Visit`] is the only way from a secret to photos.
//!
//! A link that was made after a rename stays with the new name if the rename is undone, and then shows nothing. An
//! error of the library reaches visitors only as its status, with the code `unavailable`.

mod error;
mod visit;

use kinfolio_access::{Credential, Grant, password};
pub use kinfolio_catalog::LinkId;
use kinfolio_catalog::album::{AlbumSetting, Link, LinkHash};
use kinfolio_catalog::{EditContext, FileHash, LibraryEdit, SenderId, SettingsChange, Span, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::settings;
use kinfolio_core::writing::publishing::{self, Audience};
use kinfolio_core::writing::submit::{CommitState, edit_context, send};
use kinfolio_environment::{now_ms, random};
use kinfolio_sharing::lists;
pub use kinfolio_sharing::shown::Shown;
use sha2::{Digest, Sha256};

use crate::{Library, albums};

pub use error::LinkError;
pub use visit::Visit;

/// Most links of a household, including expired ones.
const LINKS_MAX: usize = 1_000;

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
        LinkId::of(&self.hash)
    }

    /// Whether its time is over.
    pub fn is_expired(&self) -> bool {
        self.link.is_expired(now_ms())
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

/// Creates a link with a secret of 128 random bits, and publishes the album as it is. Returns its address, which is
/// known only now.
///
/// # Errors
/// The household has no public address, the album is unknown, the password is too short, or the ledger cannot write.
pub async fn create(
    library: &Library,
    new: NewLink,
    maker: Grant,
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
        has_expired: false,
        password_hash,
        uploads: new.uploads,
        originals: new.originals,
    };
    let hash = hash(&secret);
    let audience = Audience {
        link: LinkId::of(&hash),
        album: album.clone(),
        gets_originals: link.originals,
    };
    let photos = lists::to_publish(library.searcher(), &album).await?;
    let publication = lists::publication(library.searcher(), audience, photos).await?;
    let change = SettingsChange {
        albums: vec![(album.clone(), AlbumSetting::Link(hash, Some(link.clone())))],
        ..SettingsChange::default()
    };
    let edit = LibraryEdit::Settings(change.checked().map_err(LibraryError::from)?);
    let state = send(library.core(), vec![edit.encode_on(context_of(maker))])
        .await?
        .settled;
    publishing::write(library.core(), vec![publication]).await?;
    // Browsers do not send the part after `#`, so it is in no proxy's log.
    Ok((
        format!("{address}/share#{secret}"),
        Listed { album, link, hash },
        state,
    ))
}

/// Revokes a link: here at once, on other devices when they learn of it.
///
/// # Errors
/// There is no such link, or the ledger cannot write.
pub async fn revoke(library: &Library, id: LinkId) -> Result<CommitState, LinkError> {
    let listed = list(library)?
        .into_iter()
        .find(|listed| listed.id() == id)
        .ok_or(LinkError::Unknown)?;
    let revocation = vec![AlbumSetting::Link(listed.hash, None)];
    Ok(albums::write(library, &listed.album, revocation).await?)
}

/// The context of the edit that makes a link. It names the phone or token, so that the link ends with it.
pub(crate) fn context_of(maker: Grant) -> EditContext {
    let is_token = matches!(maker.credential, Credential::Token(_));
    EditContext {
        phone: is_token.then(|| crate::phones::id_of(maker)),
        ..edit_context()
    }
}

/// The links, through a PC or in a cloud, that end with the token that has this hash.
///
/// # Errors
/// The catalogue cannot be read.
pub fn made_by(library: &Library, token: &[u8; 32]) -> Result<Vec<LinkId>> {
    let mut lists = library.core().view().link_lists()?;
    lists.retain(|_, link| {
        link.list
            .maker
            .is_some_and(|SenderId(maker)| token.starts_with(&maker))
    });
    Ok(lists.into_keys().collect())
}

/// The albums whose links through a PC show a photo now.
///
/// # Errors
/// The photo is unknown, or the catalogue or the index cannot be read.
pub async fn albums_showing(library: &Library, id: FileHash) -> Result<Vec<String>> {
    kinfolio_core::reading::photo::photo(library.core(), id).await?;
    let read = move |view: &View| {
        let mut publishing = Vec::new();
        for audience in publishing::audiences(view)? {
            publishing.extend(view.published(audience.link, &id)?.map(|_| audience));
        }
        Ok((view.current(&id)?, publishing))
    };
    let (id, audiences) = library.core().read(read).await?;
    let mut albums = Vec::new();
    for Audience { link, album, .. } in audiences {
        if albums.last() != Some(&album)
            && lists::of(&library.inner.sharing, link, &album)
                .await?
                .photos
                .contains_key(&id)
        {
            albums.push(album);
        }
    }
    Ok(albums)
}
