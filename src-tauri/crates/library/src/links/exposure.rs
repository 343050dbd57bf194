//! Which further photos a change would show to the visitors of links, so that people can be asked before it is made.
//! Nothing is changed here. Each kind of change says how it would leave the records, and [`of_files`] looks for those
//! in the shared albums.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use kinfolio_catalog::{
    Change, LabelKind, LabelRename, LibraryEdit, Naming, OwnPlace, Photo, PhotoId, Regrouped, View,
};
use kinfolio_core::error::Result;
use kinfolio_core::selection::{Selection, selected};
use kinfolio_core::{labels, query};

use super::visit::is_shown;
use crate::albums::{self, Album, AlbumSetting};
use crate::messages::{LINK_SHOWS_MORE, LINK_SHOWS_ONE_MORE, Message};
use crate::{Library, alike, edit};

/// Records that are in memory at a time.
const PHOTOS_PER_STEP: usize = 2_000;

/// A change that people are about to make.
#[derive(Clone, Debug)]
pub enum Planned {
    /// [`edit::apply`]
    Edit(Selection, Box<Change>),
    /// [`crate::shift::apply`], by milliseconds.
    Shift(Selection, i64),
    /// [`labels::rename`], from the first name to the second, or [`labels::remove`].
    Rename(LabelKind, String, Option<String>),
    /// [`albums::change`]
    Settings(String, Vec<AlbumSetting>),
    /// [`alike::keep`]: the kept photo, the others, and whether all their files are meant.
    Keep(PhotoId, Vec<PhotoId>, bool),
    /// [`crate::tidy::carry_out`]
    Proposed(Vec<LibraryEdit>),
}

/// An album with a link, as the change would leave it.
struct Target {
    name: String,
    searches: Vec<String>,
}

/// By their current names.
type Targets = BTreeMap<String, Target>;

/// What to tell people, if links would show more photos after the change.
///
/// # Errors
/// The change is not valid, or the catalogue or the index cannot be read.
pub async fn warning(library: &Library, planned: Planned) -> Result<Option<Message>> {
    let target = |(name, album): (String, Album)| {
        let searches = album.search.into_iter().collect();
        (name.clone(), Target { name, searches })
    };
    let shared = library.read(labels::shared_albums).await?;
    let mut targets: Targets = shared.into_iter().map(target).collect();
    if targets.is_empty() {
        return Ok(None);
    }
    match planned {
        Planned::Edit(selection, change) => {
            let change = edit::as_known(library, change.checked()?).await?;
            if change.separate.is_none() && change.trash.is_none() && change.hidden != Some(false) {
                targets
                    .retain(|name, it| !it.searches.is_empty() || change.add_albums.contains(name));
            }
            let photos = edit::affected(library, selection, &change).await?.files;
            of_edits(
                library,
                targets,
                vec![LibraryEdit::Change { photos, change }],
            )
            .await
        }
        Planned::Shift(selection, ms) => {
            targets.retain(|_, target| !target.searches.is_empty());
            let files = selected(library.searcher(), selection).await?.files;
            of_files(library, targets, &files, &BTreeMap::new(), |photo| {
                photo.taken_at.wall_ms += ms;
            })
            .await
        }
        Planned::Rename(list, from, to) => {
            let from = labels::known(library, list, list.label(&from)?).await?;
            let to = to.map(|to| list.label(&to)).transpose()?;
            of_rename(library, targets, LabelRename { list, from, to }).await
        }
        Planned::Settings(name, settings) => {
            let (name, mut found) = (albums::known(library, &name).await?, Vec::new());
            targets.retain(|shared, _| *shared == name);
            for setting in settings {
                if let AlbumSetting::Search(Some(search)) = setting
                    && !targets.is_empty()
                {
                    found = query::all(library.searcher(), &search, true).await?;
                }
            }
            of_files(library, targets, &found, &BTreeMap::new(), |photo| {
                photo.albums.push(name.clone());
            })
            .await
        }
        Planned::Keep(kept, others, of_items) => {
            let merged = alike::plan(library, kept, others, of_items).await?;
            let (mut edits, photos) = (merged.gains, merged.replaced);
            let change = Change {
                trash: Some(true),
                ..Change::default()
            };
            edits.push(LibraryEdit::Change { photos, change });
            of_edits(library, targets, edits).await
        }
        Planned::Proposed(edits) => of_edits(library, targets, edits).await,
    }
}

async fn of_edits(
    library: &Library,
    targets: Targets,
    edits: Vec<LibraryEdit>,
) -> Result<Option<Message>> {
    let read = move |view: &View| Ok((view.regrouped_by(&edits)?, edits));
    let (regrouped, edits) = library.with_hidden().read(read).await?;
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
    let change = |photo: &mut Photo| {
        for edit in &by_file[&photo.id] {
            match edit {
                LibraryEdit::Change { change, .. } => apply(change, photo),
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
    files.extend(library.read(move |view| Ok(view.labelled(&asked)?)).await?);
    let relabel = |photo: &mut Photo| {
        let labels = labels_of(photo, rename.list);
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
    files: &[PhotoId],
    regrouped: &BTreeMap<PhotoId, Regrouped>,
    change: impl Fn(&mut Photo),
) -> Result<Option<Message>> {
    if targets.is_empty() {
        return Ok(None);
    }
    let (mut names, mut exposed) = (BTreeSet::new(), HashSet::new());
    let everything = library.with_hidden();
    for some in files.chunks(PHOTOS_PER_STEP) {
        let some = Vec::from_iter(some.iter().map(|id| (*id, regrouped.get(id).copied())));
        let read = everything.read(move |view| {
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

fn labels_of(photo: &mut Photo, list: LabelKind) -> &mut Vec<String> {
    match list {
        LabelKind::Tags => &mut photo.tags,
        LabelKind::Albums => &mut photo.albums,
        LabelKind::People => &mut photo.people,
    }
}

/// Makes a record what it would be after a change, as far as searches look at it.
fn apply(change: &Change, photo: &mut Photo) {
    for list in LabelKind::ALL {
        let labels = labels_of(photo, list);
        labels.retain(|label| !change.removes(list).contains(label));
        labels.extend_from_slice(change.adds(list));
    }
    for (name, value) in &change.fields {
        photo.fields.retain(|(other, _)| other != name);
        photo
            .fields
            .extend(value.clone().map(|value| (name.clone(), value)));
    }
    if let Some(caption) = &change.caption {
        photo.caption.clone_from(caption);
    }
    if let Some(title) = &change.title {
        photo.title.clone_from(title);
    }
    photo.rating = change.rating.unwrap_or(photo.rating);
    photo.favorite = change.favorite.unwrap_or(photo.favorite);
    if let Some(taken_at) = change
        .taken_at
        .or(change.guessed_time.map(|guess| guess.value))
    {
        (photo.taken_at, photo.has_date) = (taken_at, true);
    }
    let guessed = change.guessed_position.map(|guess| guess.value);
    photo.position = change.position.unwrap_or(photo.position.or(guessed));
    photo.adjustments = change.adjustments.unwrap_or(photo.adjustments);
    photo.trashed = change.trash.unwrap_or(photo.trashed);
    photo.hidden = change.hidden.unwrap_or(photo.hidden);
    photo.archived = change.archived.unwrap_or(photo.archived);
}
