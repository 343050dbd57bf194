//! Counts the photos that a change of labels leaves as they are, so that a notice says "Added 19 photos" if 40 of the
//! 59 chosen ones were in the album before.

use std::collections::BTreeSet;

use kinfolio_catalog::{LabelKind, PhotoChange, View};
use kinfolio_core::error::Result;
use kinfolio_core::reading::selection::{Selection, selected};

use super::as_known;
use crate::Library;

/// The number of photos in `selection` that have all labels which `change` adds, and none of those which it removes. It
/// is 0 for a change of anything else.
///
/// # Errors
/// As for [`apply`](super::apply).
pub async fn already_so(
    library: &Library,
    selection: Selection,
    change: PhotoChange,
) -> Result<u64> {
    let mut rest = change.clone();
    for (_, labels) in rest.labels_mut() {
        labels.clear();
    }
    if rest != PhotoChange::default() {
        return Ok(0);
    }
    let change = as_known(library.core(), change.checked()?).await?;
    let labelled = library.core().read(move |view| {
        let (mut with_added, mut with_removed) = (Vec::new(), BTreeSet::new());
        for list in LabelKind::ALL {
            for label in change.adds(list) {
                with_added.push(view.with_label(list, label)?);
            }
            for label in change.removes(list) {
                with_removed.extend(view.with_label(list, label)?);
            }
        }
        Ok((with_added, with_removed))
    });
    let (with_added, with_removed) = labelled.await?;
    // No photo has a new label, so a large selection need not be searched twice.
    if with_added.iter().any(BTreeSet::is_empty) {
        return Ok(0);
    }
    let is_of_whole_photos = selection.is_of_whole_photos();
    let files = selected(library.searcher(), selection).await?.files;
    let count = move |view: &View| {
        let mut count = 0;
        for id in files {
            if with_added.iter().all(|files| files.contains(&id)) && !with_removed.contains(&id) {
                // A whole photo has the labels of the file that lists show.
                let is_other_file =
                    is_of_whole_photos && (view.is_part(&id)? || view.current(&id)? != id);
                count += u64::from(!is_other_file);
            }
        }
        Ok(count)
    };
    library.core().read(count).await
}
