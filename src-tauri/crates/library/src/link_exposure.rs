//! Which further photos a change would show to the visitors of links, so that people can be asked before it is made.
//! Nothing is changed here. Each kind of edit says how it would leave the records, and [`of_files`] looks for those
//! in the shared albums.
//!
//! Adding to an album, restoring and unhiding count, and so does another file of the same photo: if only the edited
//! version goes to the trash, its original takes its place. The warning of `import --album` names no number of photos.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use kinfolio_catalog::{
    FileHash, LabelKind, LabelRename, LibraryEdit, Naming, OwnPlace, PhotoFile, Regrouped,
    SettingsChange, View,
};
use kinfolio_core::error::{Code, FeatureError, Result};
use kinfolio_core::reading::{labels, query};

use crate::Library;
use crate::albums::{self, Album, AlbumSetting, is_shown};
use crate::messages::{LINK_SHOWS_MORE, LINK_SHOWS_ONE_MORE, Message};

/// Records that are in memory at a time.
const PHOTOS_PER_STEP: usize = 2_000;

/// Whether a change may show more photos through a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Share {
    /// It is refused then, so that people can be asked.
    Ask,
    /// It is made.
    Yes,
}

/// A change was refused, because people have to be asked first.
#[derive(Debug, thiserror::Error)]
#[error(
    "nothing was changed, because {0}: revoke the link, or repeat the request with `share=yes`"
)]
pub struct ShowsMore(Message);

impl FeatureError for ShowsMore {
    fn code(&self) -> Code {
        Code::Conflict("shown_through_link")
    }

    fn said(&self) -> Option<Message> {
        Some(self.0.clone())
    }
}

/// An album with a link, as the change would leave it.
struct Target {
    name: String,
    searches: Vec<String>,
}

/// By their current names.
type Targets = BTreeMap<String, Target>;

/// Checks the edits of one action.
///
/// # Errors
/// [`ShowsMore`], or the catalogue or the index cannot be read.
pub(crate) async fn check(library: &Library, edits: &[LibraryEdit], share: Share) -> Result<()> {
    if share == Share::Yes {
        return Ok(());
    }
    let target = |(name, album): (String, Album)| {
        let searches = album.search.into_iter().collect();
        (name.clone(), Target { name, searches })
    };
    let shared = library.core().read(labels::shared_albums).await?;
    let targets: Targets = shared.into_iter().map(target).collect();
    let warning = match edits {
        _ if targets.is_empty() => None,
        [LibraryEdit::LabelMoved(rename)] => {
            Box::pin(of_rename(library, targets, rename.clone())).await?
        }
        [LibraryEdit::Settings(change)] => Box::pin(of_searches(library, targets, change)).await?,
        _ => Box::pin(of_edits(library, targets, edits)).await?,
    };
    warning.map_or(Ok(()), |warning| Err(ShowsMore(warning).into()))
}

/// An album gains the photos that its new search finds.
async fn of_searches(
    library: &Library,
    mut targets: Targets,
    change: &SettingsChange,
) -> Result<Option<Message>> {
    for (name, setting) in &change.albums {
        let AlbumSetting::Search(Some(search)) = setting else {
            continue;
        };
        let Some(target) = targets.remove_entry(name) else {
            continue;
        };
        let found = query::all(library.searcher(), search, true).await?;
        let add = |photo: &mut PhotoFile| photo.albums.push(name.clone());
        let warning = of_files(library, [target].into(), &found, &BTreeMap::new(), add).await?;
        if warning.is_some() {
            return Ok(warning);
        }
    }
    Ok(None)
}

/// Whether an edit can bring a photo into an album without a search.
fn may_add_to(album: &String, edit: &LibraryEdit) -> bool {
    let LibraryEdit::Change { change, .. } = edit else {
        return true;
    };
    change.add_albums.contains(album)
        || change.separate.is_some()
        || change.trash.is_some()
        || change.hidden == Some(false)
}

async fn of_edits(
    library: &Library,
    mut targets: Targets,
    edits: &[LibraryEdit],
) -> Result<Option<Message>> {
    targets.retain(|name, target| {
        !target.searches.is_empty() || edits.iter().any(|edit| may_add_to(name, edit))
    });
    if targets.is_empty() {
        return Ok(None);
    }
    let edits = edits.to_vec();
    let read = move |view: &View| Ok((view.regrouped_by(&edits)?, edits));
    let (regrouped, edits) = library.with_hidden().core().read(read).await?;
    let mut by_file = BTreeMap::from_iter(regrouped.keys().map(|id| (*id, Vec::new())));
    for edit in &edits {
        if let LibraryEdit::Change { photos, .. } | LibraryEdit::FoundIn { photos, .. } = edit {
            for id in photos {
                by_file.entry(*id).or_default().push(edit);
            }
        }
    }
    // No link shows the trash, so a large selection that goes there need not be read.
    by_file.retain(|_, edits| {
        !matches!(edits.last(), Some(LibraryEdit::Change { change, .. }) if change.trash == Some(true))
    });
    let files: Vec<_> = by_file.keys().copied().collect();
    let change = |photo: &mut PhotoFile| {
        for edit in &by_file[&photo.id] {
            match edit {
                LibraryEdit::Change { change, .. } => photo.apply(change),
                LibraryEdit::FoundIn { folder, .. } => photo.other_folders.push(folder.clone()),
                _ => {}
            }
        }
    };
    of_files(library, targets, &files, &regrouped, change).await
}

async fn of_rename(
    library: &Library,
    mut targets: Targets,
    rename: LabelRename,
) -> Result<Option<Message>> {
    let mut files = BTreeSet::new();
    // Merged albums have the links and the photos of both, and the search of either.
    if let (LabelKind::Albums, Some(to)) = (rename.list, &rename.to)
        && (targets.contains_key(&rename.from) || targets.contains_key(to))
    {
        let both = [&rename.from, to];
        let settings = albums::settings(library)?;
        let searches = both.map(|name| settings.get(name)?.search.clone());
        for name in both {
            files.extend(albums::members(library, name).await?.all.iter().copied());
            if let Some(target) = targets.get_mut(name) {
                target.name.clone_from(to);
                target.searches = searches.iter().flatten().cloned().collect();
            }
        }
    } else {
        targets.retain(|_, target| !target.searches.is_empty());
    }
    let asked = rename.clone();
    files.extend(
        library
            .core()
            .read(move |view| Ok(view.labelled(&asked)?))
            .await?,
    );
    let relabel = |photo: &mut PhotoFile| {
        let labels = photo.labels_mut(rename.list);
        let old: Vec<_> = labels
            .extract_if(.., |label| rename.affects(label))
            .collect();
        labels.extend(old.iter().filter_map(|label| rename.renamed(label)));
    };
    of_files(
        library,
        targets,
        &Vec::from_iter(files),
        &BTreeMap::new(),
        relabel,
    )
    .await
}

/// The warning for a change of these files. Those that belong to others afterwards do not count.
async fn of_files(
    library: &Library,
    targets: Targets,
    files: &[FileHash],
    regrouped: &BTreeMap<FileHash, Regrouped>,
    change: impl Fn(&mut PhotoFile),
) -> Result<Option<Message>> {
    if targets.is_empty() {
        return Ok(None);
    }
    let mut names = BTreeSet::new();
    let mut exposed = HashSet::new();
    let everything = library.with_hidden();
    for some in files.chunks(PHOTOS_PER_STEP) {
        let some = Vec::from_iter(some.iter().map(|id| (*id, regrouped.get(id).copied())));
        let read = everything.core().read(move |view| {
            let mut shown = Vec::new();
            for (id, after) in some {
                let is_shown = match after {
                    Some(after) => after == Regrouped::Shown,
                    None => !view.is_part(&id)?,
                };
                shown.extend(is_shown.then_some(id));
            }
            Ok((view.photos(&shown)?, view.own_places()?))
        });
        let (mut photos, places) = read.await?;
        for photo in &mut photos {
            change(photo);
            // It may have been hidden only through a file that leaves it.
            photo.hidden &= !regrouped.contains_key(&photo.id);
            photo.own_places = OwnPlace::around(&places, photo.position);
        }
        photos.retain(is_shown);
        for (name, target) in &targets {
            let added = photos
                .iter()
                .filter(|photo| photo.albums.contains(&target.name));
            let mut after: HashSet<_> = added.map(|photo| photo.id).collect();
            // A search that fails, as after the removal of a field, shows visitors nothing. It must not block edits.
            for search in &target.searches {
                let found = query::matching(
                    everything.searcher(),
                    search,
                    photos.clone(),
                    Naming::Current,
                )
                .await;
                after.extend(found.unwrap_or_default());
            }
            if after.is_empty() {
                continue;
            }
            let before = albums::shared(library, name).await.unwrap_or_default();
            for id in before.iter() {
                after.remove(id);
            }
            names.extend((!after.is_empty()).then_some(name.as_str()));
            exposed.extend(after);
        }
    }
    let names = Vec::from_iter(names).join(", ");
    Ok(match exposed.len() {
        0 => None,
        1 => Some(LINK_SHOWS_ONE_MORE.with("albums", names)),
        count => Some(LINK_SHOWS_MORE.with("albums", names).with("count", count)),
    })
}
