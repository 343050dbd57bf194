//! Tags that name their parents, as digiKam and Lightroom store them. Lightroom's collections are like that too.

use std::collections::HashMap;

use super::database::{Database, VALUE_BYTES};

/// Bounds the time for tags that are their own parents.
const LEVELS_MAX: usize = 32;

/// The name and the parent of each tag.
#[derive(Default)]
pub(super) struct TagTree(HashMap<i64, (Option<String>, Option<i64>)>);

impl TagTree {
    /// `query` gives the id, the name and the parent. A tag without a name is the root.
    pub(super) fn read(database: &Database, query: &str) -> rusqlite::Result<TagTree> {
        database
            .rows(query, |row| {
                Ok((row.get(0)?, (row.get(1).ok(), row.get(2).ok())))
            })
            .map(TagTree)
    }

    /// The parts of a tag, from general to specific.
    pub(super) fn parts(&self, database: &Database, tag: i64) -> rusqlite::Result<Vec<String>> {
        let upwards =
            std::iter::successors(self.0.get(&tag), |(_, parent)| self.0.get(parent.as_ref()?));
        let mut parts: Vec<_> = upwards
            .take(LEVELS_MAX)
            .map_while(|(name, _)| name.clone())
            .collect();
        database.count(parts.iter().map(|part| VALUE_BYTES + part.len()).sum())?;
        parts.reverse();
        Ok(parts)
    }
}
