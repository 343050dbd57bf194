//! Changes photos. Up to [`PHOTOS_MAX`] change in one atomic batch, and more in parts.

mod already;

use kinfolio_catalog::{LabelKind, PhotoChange, WallTime};
use kinfolio_common::limits::CHANGE_LABELS_MAX;
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::reading::labels;
use kinfolio_core::reading::selection::selected;
use kinfolio_core::reading::whole_photos::SelectedFiles;
use kinfolio_core::writing::submit::changes;

use crate::action::Action;
use crate::albums::{self, AlbumSetting};
use crate::error::EditError;
use crate::{Library, fields, pictures};

pub use already::already_so;
pub use kinfolio_core::reading::near_misses;
pub use kinfolio_core::reading::selection::{PHOTOS_MAX, Selection};
pub use kinfolio_core::writing::publishing::Share;
pub use kinfolio_core::writing::submit::{CommitState, Done};

/// Applies `change` to every photo of `selection`, or to none: everything is checked first. Only a change of more than
/// [`PHOTOS_MAX`] photos can stop halfway. The catalogue shows the change when this returns.
///
/// # Errors
/// A value is out of range, a photo is unknown, the query is invalid, the person wants to be asked first, or the ledger
/// cannot write.
pub async fn apply(
    library: &Library,
    selection: Selection,
    change: PhotoChange,
    share: Share,
) -> Result<Done> {
    let change = change.checked()?;
    let change = fields::checked(library, change)?;
    let change = as_known(library.core(), change).await?;
    let SelectedFiles { files, count } = affected(library, selection, &change).await?;
    let files = library
        .core()
        .read(move |view| Ok(view.in_import_order(files)?))
        .await?;
    let mut edits = Vec::from_iter(changes(&files, &change));
    if let hidden @ Some(_) = change.hidden {
        let copies = library
            .core()
            .read(move |view| kinfolio_ingest::copies_of(view, &files));
        let hiding = PhotoChange {
            hidden,
            ..PhotoChange::default()
        };
        edits.extend(changes(&copies.await?, &hiding));
    }
    let action = Action::on_chosen(library, edits, share)?;
    let done = action.write(library, count).await?;
    if change.hidden == Some(true) {
        // The map and the facets come from the index alone. If that fails, the edit is still made.
        let _ = library.core().projection().wait_until_indexed().await;
    }
    Ok(done)
}

/// Changes settings of an album.
///
/// # Errors
/// The album or the cover is unknown, a value is not valid, or the ledger cannot write.
pub async fn album(
    library: &Library,
    name: &str,
    settings: Vec<AlbumSetting>,
) -> Result<CommitState> {
    let name = albums::checked(library, name, &settings).await?;
    albums::write(library, &name, settings).await
}

/// The files that get a change. Hiding and archiving apply to all files of a photo.
async fn affected(
    library: &Library,
    selection: Selection,
    change: &PhotoChange,
) -> Result<SelectedFiles> {
    let SelectedFiles { files, count } = match change.adjustments {
        Some(adjustments) => pictures::adjustable(library, selection, adjustments).await?,
        None => selected(library.searcher(), selection).await?,
    };
    let files = if change.sets_visibility() {
        let files = kinfolio_core::reading::whole_photos::of(library.core(), files)
            .await?
            .files;
        kinfolio_ingest::with_takeout_jsons(library.ingest(), files).await?
    } else {
        files
    };
    Ok(SelectedFiles { files, count })
}

/// The change with its labels in the household's spelling.
async fn as_known(core: &Core, change: PhotoChange) -> Result<PhotoChange> {
    let known = core.read(move |view| {
        let of = |list, labels| labels::as_known(view, list, labels);
        // `tag:sea` finds the photos with `Sea` too, so removing `sea` must remove both.
        let removed = |list, labels: Vec<String>, added: &[String]| -> Result<Vec<String>> {
            let mut others = labels::spellings(view, list, &labels)?;
            let mut labels = of(list, labels)?;
            others.retain(|other| !labels.contains(other) && !added.contains(other));
            labels.extend(others);
            labels.truncate(CHANGE_LABELS_MAX);
            Ok(labels)
        };
        let add_tags = of(LabelKind::Tags, change.add_tags)?;
        let add_people = of(LabelKind::People, change.add_people)?;
        Ok(PhotoChange {
            remove_tags: removed(LabelKind::Tags, change.remove_tags, &add_tags)?,
            add_albums: of(LabelKind::Albums, change.add_albums)?,
            remove_albums: of(LabelKind::Albums, change.remove_albums)?,
            remove_people: removed(LabelKind::People, change.remove_people, &add_people)?,
            add_tags,
            add_people,
            ..change
        })
    });
    known.await
}

/// Parses a capture time: RFC 3339, or the same without an offset (the offset is then unknown),
/// without seconds, or only a day, month or year.
///
/// # Errors
/// [`EditError::BadTime`] says which format is expected. [`EditError::BadYear`] is for a year such as 0074.
pub fn parse_taken(text: &str) -> Result<WallTime> {
    /// A date field makes the year 0074 of a typed `74`, and other programs write 0000 for an unknown year.
    const YEAR_MIN: i16 = 1000;
    let trimmed = text.trim().replacen(' ', "T", 1);
    let candidates = [
        trimmed.clone(),
        format!("{trimmed}-00:00"),
        format!("{trimmed}:00-00:00"),
    ];
    let time: WallTime = candidates
        .iter()
        .find_map(|candidate| candidate.parse().ok())
        .ok_or_else(|| EditError::BadTime {
            given: text.to_owned(),
        })?;
    let year = time.month().year;
    if year < YEAR_MIN {
        return Err(EditError::BadYear { year }.into());
    }
    Ok(time)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn human_readable_capture_times_are_parsed() {
        let check = |text: &str, expect: Option<&str>| {
            let got = parse_taken(text).ok().map(WallTime::known_part);
            assert_eq!(got.as_deref(), expect, "{text:?}");
        };
        check(
            "2019-07-12T10:20:30+02:00",
            Some("2019-07-12T10:20:30+02:00"),
        );
        check(
            "2019-07-12T10:20:30-00:00",
            Some("2019-07-12T10:20:30-00:00"),
        );
        check("2019-07-12 10:20:30", Some("2019-07-12T10:20:30-00:00"));
        check(" 2019-07-12T10:20 ", Some("2019-07-12T10:20:00-00:00"));
        check("2019-07-12", Some("2019-07-12"));
        check("1965-07", Some("1965-07"));
        check("1965", Some("1965"));
        check("1000", Some("1000"));
        check("0000", None);
        check("0074-07-12T10:20", None);
        check("2019-02-30", None);
        check("yesterday", None);
        check("", None);
    }
}
