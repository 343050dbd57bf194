//! When and from where photos came into the library.

use kinfolio_catalog::FileHash;

use crate::doc_set::DocSet;
use crate::documents::Documents;
use crate::filter::Filter;
use crate::schema::{ADDED, IdColumns, SENDER, TAKEN};

/// How one photo came.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrival {
    /// The photo.
    pub id: FileHash,
    /// When it was added, in Unix milliseconds. `None` if that is not known yet.
    pub added_ms: Option<i64>,
    /// See [`kinfolio_catalog::senders::sender_key_of`].
    pub sender: u64,
    /// Its local capture time in milliseconds.
    pub taken_ms: i64,
}

/// Visits the matches of a filter in any order.
pub(crate) fn visit(
    documents: &Documents,
    filter: &Filter,
    mut visit: impl FnMut(Arrival),
) -> tantivy::Result<()> {
    for segment in &documents.segments {
        let columns = segment.fast_fields();
        let (added, taken) = (
            columns.column_first_or_default::<i64>(ADDED)?,
            columns.column_first_or_default::<i64>(TAKEN)?,
        );
        let (senders, ids) = (
            columns.column_first_or_default::<u64>(SENDER)?,
            IdColumns::of(segment)?,
        );
        filter
            .matches(segment, DocSet::alive(segment))?
            .for_each(|document| {
                visit(Arrival {
                    id: ids.id(document),
                    added_ms: Some(added.get_val(document)).filter(|ms| *ms != i64::MAX),
                    sender: senders.get_val(document),
                    taken_ms: taken.get_val(document),
                });
            });
    }
    Ok(())
}
