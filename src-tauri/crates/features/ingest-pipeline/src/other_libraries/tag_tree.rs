//! Resolves hierarchical tags such as `Places/Italy/Rome`, which digiKam and Lightroom store as rows that each name
//! their parent. Lightroom stores its collections in the same way.

use std::collections::HashMap;

use super::database::{Database, VALUE_BYTES};

/// The most parents that are followed. This ends the search in a damaged database whose tags form a cycle.
const LEVELS_MAX: usize = 32;

/// The name and the parent of each tag.
#[derive(Default)]
pub(super) struct TagTree(HashMap<i64, (Option<String>, Option<i64>)>);

impl TagTree {
    /// Reads all tags. `query` must select the id, the name and the parent's id. A tag without a name is the root.
    pub(super) fn read(database: &Database, query: &str) -> rusqlite::Result<TagTree> {
        database
            .rows(query, |row| {
                Ok((row.get(0)?, (row.get(1).ok(), row.get(2).ok())))
            })
            .map(TagTree)
    }

    /// The names from the topmost parent down to `tag`, such as `["Places", "Italy", "Rome"]`. Empty for an unknown
    /// tag.
    pub(super) fn levels(&self, database: &Database, tag: i64) -> rusqlite::Result<Vec<String>> {
        let upwards =
            std::iter::successors(self.0.get(&tag), |(_, parent)| self.0.get(parent.as_ref()?));
        let mut levels: Vec<_> = upwards
            .take(LEVELS_MAX)
            .map_while(|(name, _)| name.clone())
            .collect();
        database.charge(levels.iter().map(|level| VALUE_BYTES + level.len()).sum())?;
        levels.reverse();
        Ok(levels)
    }
}
