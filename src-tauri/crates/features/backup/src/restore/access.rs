//! Keeps closed what a restore brings back. Every restore pauses all links, tokens and phones, and locks the hidden
//! photos. A person then sees the list of what is paused, and resumes it or revokes a part of it.
//!
//! No restore can prove that its backup has every revocation: the disk may have been in a drawer, or its newest files
//! may be missing. See [`PausedAccess`] for the record, and `password::is_undecided` in `access` for the lock.

use std::collections::BTreeSet;
use std::path::Path;

use bytes::Bytes;
use kinfolio_catalog::album::{AlbumSetting, Link};
use kinfolio_catalog::settings::NamedToken;
use kinfolio_catalog::{LibraryEdit, PausedAccess, SecretHashes, SettingsChange, View};
use kinfolio_core::error::{Code, FeatureError, Result};
use kinfolio_core::writing::submit::send;
use kinfolio_environment::now_ms;
use kinfolio_node::Node;

use super::gap::{self, EditOrder};
use crate::Backup;

/// A token or link that waits for a person.
#[derive(Clone, Debug)]
pub struct Paused {
    hash: [u8; 32],
    /// What it is.
    pub kind: PausedKind,
}

/// What can be paused.
#[derive(Clone, Debug)]
pub enum PausedKind {
    /// The token of a program or a phone.
    Token(NamedToken),
    /// A link, with the name of its album.
    Link(String, Link),
}

impl Paused {
    /// The beginning of its hash in hex, which gives no access. A link has this id everywhere.
    pub fn id(&self) -> String {
        hex::encode(&self.hash[..8])
    }
}

/// An id was to be revoked, but nothing is paused under it.
#[derive(Debug, thiserror::Error)]
#[error(
    "no link, token or phone waits under the id {0:?}, so nothing was changed: `kinfolio resume-access --list` shows the ids"
)]
struct NotPaused(String);

impl FeatureError for NotPaused {
    fn code(&self) -> Code {
        Code::NotFound("not_paused")
    }
}

/// Pauses all tokens and links of `view`, which shows the restored library, and locks its hidden photos. Returns
/// whether a person will be asked to resume anything.
pub(super) async fn close(root: &Path, node: &Node, view: &View) -> Result<bool> {
    // This includes those that do not work now, because an undo can bring back the link of a removed album.
    let tokens = view.settings()?.tokens.into_keys();
    let paused = PausedAccess {
        hashes: tokens.chain(view.link_hashes()?).collect(),
        locks_hidden: view.clone().without_hidden().withholds_any()?,
    };
    let is_anything_waiting = is_waiting(root, view, &paused.hashes)?;
    if paused != PausedAccess::default() {
        let edit = LibraryEdit::AccessPaused(paused).encode();
        gap::add(node, view, EditOrder::Last, vec![edit]).await?;
    }
    Ok(is_anything_waiting)
}

/// Whether a restore has switched off links or tokens that a person can resume.
///
/// # Errors
/// The catalogue cannot be read.
pub fn is_access_paused(backup: &Backup) -> Result<bool> {
    let view = backup.projection().view();
    is_waiting(backup.layout().root(), &view, &view.paused_access()?.hashes)
}

fn is_waiting(root: &Path, view: &View, paused: &SecretHashes) -> Result<bool> {
    if !gap::settings(root).is_empty() {
        return Ok(true);
    }
    Ok(!paused.is_empty() && valid_in(view)?.iter().any(|one| paused.contains(&one.hash)))
}

/// What [`resume_access`] would switch on: the tokens by name, and then the links by album.
///
/// # Errors
/// The catalogue cannot be read.
pub fn paused_access(backup: &Backup) -> Result<Vec<Paused>> {
    let view = backup.projection().view();
    let paused = view.paused_access()?.hashes;
    let mut all = valid_in(&view)?;
    let working: SecretHashes = all
        .iter()
        .map(|one| one.hash)
        .filter(|hash| !paused.contains(hash))
        .collect();
    // The tokens and links from behind a gap are not in the ledger yet.
    for payload in gap::settings(backup.layout().root()) {
        if let Ok(LibraryEdit::Settings(change)) = LibraryEdit::decode(&payload) {
            follow(&mut all, change);
        }
    }
    all.retain(|one| !working.contains(&one.hash));
    Ok(all)
}

/// Adds the tokens and links that a change makes, and removes those that it revokes.
fn follow(all: &mut Vec<Paused>, change: SettingsChange) {
    let now = now_ms();
    let tokens = change.tokens.into_iter();
    let tokens = tokens.map(|(hash, token)| {
        (
            hash,
            token
                .filter(|one| !one.is_expired(now))
                .map(PausedKind::Token),
        )
    });
    let links = change
        .albums
        .into_iter()
        .filter_map(|(name, setting)| match setting {
            AlbumSetting::Link(hash, link) => Some((
                hash,
                link.filter(|one| !one.is_expired(now))
                    .map(|link| PausedKind::Link(name, link)),
            )),
            _ => None,
        });
    for (hash, kind) in tokens.chain(links) {
        all.retain(|one| one.hash != hash);
        all.extend(kind.map(|kind| Paused { hash, kind }));
    }
    all.sort_by_key(|one| match &one.kind {
        PausedKind::Token(token) => (0, token.name.clone()),
        PausedKind::Link(album, _) => (1, album.clone()),
    });
}

/// The tokens and links of `view` that have not expired, whether they are paused or not.
fn valid_in(view: &View) -> Result<Vec<Paused>> {
    let now = now_ms();
    let mut tokens = Vec::from_iter(view.tokens()?);
    tokens.sort_by_key(|(_, (token, _))| token.name.clone());
    let mut all = Vec::new();
    for (hash, (token, _)) in tokens {
        if !token.is_expired(now) {
            let kind = PausedKind::Token(token);
            all.push(Paused { hash, kind });
        }
    }
    for (name, album) in view.albums()? {
        for (hash, link) in album.links {
            if !link.is_expired(now) {
                let kind = PausedKind::Link(name.clone(), link);
                all.push(Paused { hash, kind });
            }
        }
    }
    Ok(all)
}

/// What a person has decided about the paused tokens and links.
#[derive(Debug, Default)]
pub struct Resumed {
    /// Whether anything had waited. That can be a setting from behind a gap alone.
    pub was_paused: bool,
    /// Those that work again.
    pub working: Vec<Paused>,
    /// Those that are revoked.
    pub revoked: Vec<Paused>,
}

/// Revokes the paused tokens and links with the ids in `except`, and switches the others on again. Both are one batch,
/// so a revoked one does not work for a moment in between.
///
/// # Errors
/// An id is not that of a paused token or link, or the ledger cannot write.
pub async fn resume_access(backup: &Backup, except: &BTreeSet<String>) -> Result<Resumed> {
    let _guard = backup.state.settings_lock.lock().await;
    let (revoked, working): (Vec<_>, Vec<_>) = paused_access(backup)?
        .into_iter()
        .partition(|one| except.contains(&one.id()));
    // A mistyped id must not switch on the lost phone that it was meant for.
    let is_unknown = |id: &&String| revoked.iter().all(|one| one.id() != **id);
    if let Some(id) = except.iter().find(is_unknown) {
        return Err(NotPaused(id.clone()).into());
    }
    let root = backup.layout().root();
    let mut edits = gap::settings(root);
    edits.extend(revocation(&revoked));
    if !working.is_empty() {
        let hashes = working.iter().map(|one| one.hash).collect();
        edits.push(LibraryEdit::AccessResumed(hashes).encode());
    }
    if edits.is_empty() {
        return Ok(Resumed::default());
    }
    send(backup, edits).await?;
    gap::forget_settings(root)?;
    Ok(Resumed {
        was_paused: true,
        working,
        revoked,
    })
}

/// The edit that revokes these tokens and links, if there are any.
fn revocation(all: &[Paused]) -> Option<Bytes> {
    let mut change = SettingsChange::default();
    for one in all {
        match &one.kind {
            PausedKind::Token(_) => change.tokens.extend([(one.hash, None)]),
            PausedKind::Link(album, _) => {
                let ended = AlbumSetting::Link(one.hash, None);
                change.albums.push((album.clone(), ended));
            }
        }
    }
    (!all.is_empty()).then(|| LibraryEdit::Settings(change).encode())
}
