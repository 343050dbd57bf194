//! Checks that a library is complete and undamaged. It only reads files: it writes nothing, takes
//! no lock, and works while a node is running. It does not rely on the catalogue or the index.

mod index;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use kinfolio_catalog::{FileHash, LibraryEdit, Placement};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_formats::names::escaped_path;
use kinfolio_node::{Block, DeviceId, Payload};
use kinfolio_stores::file_check::{self, OriginalFault};
use kinfolio_stores::original_check::{self, Expected};
use kinfolio_stores::preview_store;

use crate::migrations;
use index::IndexCheck;

/// The result of a verification.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// Number of valid blocks.
    pub blocks: u64,
    /// Number of edits in them.
    pub edits: u64,
    /// Originals that the ledger lists and that are here, whatever their state.
    pub originals: u64,
    /// Everything that is wrong.
    pub faults: Vec<Fault>,
}

/// One thing that is wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The kind of object.
    pub what: String,
    /// Which object, or where it is.
    pub place: String,
    /// What is wrong with it.
    pub detail: String,
}

/// Hashes the whole chain again and checks every signature. Checks that every original in the
/// ledger is here with the right length. With `deep`, also hashes the originals again, checks
/// the previews that are here, and compares the search index with the catalogue.
///
/// # Errors
/// `root` holds no library, or one of a later version. Everything else that is wrong is a fault in the report.
pub fn verify(root: &Path, deep: bool) -> Result<Report> {
    let mut spoken_of = SpokenOf::by(kinfolio_node::device(root));
    let mut index = deep.then(|| IndexCheck::begin(&Layout::new(root)));
    let mut report = ledger(root, |block| {
        spoken_of.collect(block);
        if let Some(index) = &mut index {
            index.add(block);
        }
    })?;
    report
        .faults
        .extend(index.into_iter().flat_map(IndexCheck::faults));
    let SpokenOf { expected, .. } = &spoken_of;
    report.originals = expected.len() as u64;
    if deep {
        let previews = preview_store::damaged(root, expected.keys().copied());
        report.faults.extend(previews.map(|(id, path)| Fault {
            what: "preview".to_owned(),
            place: path.display().to_string(),
            detail: format!(
                "it differs from the preview stored for {id}; the next scrub repairs it"
            ),
        }));
    }
    let check = |path: &Path, id, size| {
        if deep {
            file_check::check(path, id, size)
        } else {
            file_check::length_fault(path, id, size)
        }
    };
    let faults: Vec<_> = if deep {
        let wanted = expected.iter();
        let wanted = wanted.map(|(&id, &size)| Expected { id, size });
        original_check::verify(root, wanted).collect()
    } else {
        let originals = root.join("blobs");
        let expected = expected.iter();
        expected
            .filter_map(|(id, size)| check(&originals.join(id.key()), *id, *size))
            .collect()
    };
    let in_place = migrations::connected_paths(&Layout::new(root))?;
    for fault in faults {
        match fault {
            OriginalFault::Missing { id } if in_place.contains_key(&id) => {
                let path = &in_place[&id];
                if check(path, id, expected[&id]).is_some() {
                    report.originals -= 1;
                    report.faults.push(Fault {
                        what: "original".to_owned(),
                        place: id.to_string(),
                        detail: format!(
                            "it was left in place at {}, and that file was moved, changed or deleted",
                            escaped_path(path)
                        ),
                    });
                }
            }
            OriginalFault::Missing { id } if spoken_of.may_be_missing(&id) => {
                report.originals -= 1;
            }
            fault => {
                report.originals -= u64::from(matches!(fault, OriginalFault::Missing { .. }));
                report.faults.extend(shown(fault));
            }
        }
    }
    Ok(report)
}

/// Checks only the ledger, and passes each valid block to `visit`, in order.
///
/// # Errors
/// Same as [`verify`].
pub fn ledger(root: &Path, visit: impl FnMut(&Block)) -> Result<Report> {
    let layout = Layout::new(root);
    layout.expect_access()?;
    if !layout.settings().exists() && !layout.ledger().exists() {
        return Err(LibraryError::NotALibrary {
            path: root.to_path_buf(),
        });
    }
    migrations::refuse_later(&layout)?;
    // Read this before the chain, because a running node continues to write.
    let reached = kinfolio_node::last_height(root);
    let chain = kinfolio_node::verify(&layout.ledger(), visit);
    let faults = chain.faults.into_iter().map(|fault| Fault {
        what: fault.what.to_owned(),
        place: fault.place,
        detail: fault.detail,
    });
    let mut report = Report {
        blocks: chain.blocks,
        edits: chain.edits,
        originals: 0,
        faults: faults.collect(),
    };
    let ends = chain.recovered.state.map(|state| state.height());
    let is_cut = report.faults.is_empty();
    if let Some(reached) = reached.filter(|&reached| is_cut && Some(reached) > ends) {
        report.faults.push(Fault {
            what: "ledger".to_owned(),
            place: layout.ledger().display().to_string(),
            detail: format!("blocks at its end are missing: it had reached block {reached}"),
        });
    }
    Ok(report)
}

/// The originals that the ledger lists, and those that need not be on this device.
struct SpokenOf {
    here: Option<DeviceId>,
    /// The originals with their length in bytes.
    expected: BTreeMap<FileHash, u64>,
    /// Purged, left in place or not kept here, as far as the edits alone show.
    excused: BTreeSet<FileHash>,
    /// Left in place on any device.
    in_place: BTreeSet<FileHash>,
    /// Files that have become new versions. One in place was overwritten by that.
    changed: BTreeSet<FileHash>,
    placement: Placement,
}

impl SpokenOf {
    /// The lists from the point of view of the device `here`.
    fn by(here: Option<DeviceId>) -> Self {
        Self {
            here,
            expected: BTreeMap::new(),
            excused: BTreeSet::new(),
            in_place: BTreeSet::new(),
            changed: BTreeSet::new(),
            placement: Placement::All,
        }
    }

    /// Adds the data of a block.
    fn collect(&mut self, block: &Block) {
        for edit in block.edits() {
            let Payload::Opaque(bytes) = &edit.payload else {
                continue;
            };
            let mine = Some(edit.id.device) == self.here;
            match LibraryEdit::decode(bytes) {
                Ok(LibraryEdit::PhotoAdded(photo)) => {
                    let id = photo.id;
                    self.expected.insert(id, photo.size);
                    self.excused.remove(&id);
                    self.changed
                        .extend(photo.change.map(|change| change.earlier));
                }
                Ok(LibraryEdit::FileChanged(change)) if change.file != change.earlier => {
                    self.changed.remove(&change.file);
                    self.changed.insert(change.earlier);
                }
                Ok(LibraryEdit::Kept { held, dropped, .. }) if mine => {
                    for id in held {
                        self.excused.remove(&id);
                    }
                    let dropped = dropped.into_iter();
                    self.excused.extend(dropped);
                }
                Ok(LibraryEdit::InPlace { originals }) => {
                    self.excused.extend(originals.iter().filter(|_| mine));
                    self.in_place.extend(originals);
                }
                Ok(LibraryEdit::Purged { photos }) => {
                    let purged = photos.into_iter();
                    self.excused.extend(purged);
                }
                Ok(LibraryEdit::Settings(change)) => {
                    let placed = self.here.and_then(|here| change.placements.get(&here));
                    self.placement = placed.copied().unwrap_or(self.placement);
                }
                _ => {}
            }
        }
    }

    fn may_be_missing(&self, id: &FileHash) -> bool {
        let is_overwritten = self.in_place.contains(id) && self.changed.contains(id);
        self.placement != Placement::All || self.excused.contains(id) || is_overwritten
    }
}

/// Describes a fault. An original without a record is not a fault: an import that was killed
/// between storing and recording leaves one behind, and the next import of the same file uses it.
fn shown(fault: OriginalFault) -> Option<Fault> {
    let original = |place: String, detail: String| {
        Some(Fault {
            what: "original".to_owned(),
            place,
            detail,
        })
    };
    match fault {
        OriginalFault::Missing { id } => original(id.to_string(), "it is missing".to_owned()),
        OriginalFault::Altered { id, detail } | OriginalFault::Unreadable { id, detail } => {
            original(id.to_string(), detail)
        }
        OriginalFault::Unexpected { path } => {
            let name = path.rsplit('/').next().unwrap_or_default();
            if name
                .parse()
                .is_ok_and(|id: FileHash| id.to_string() == name)
            {
                return None;
            }
            original(path, "this is not a valid name for an original".to_owned())
        }
    }
}
