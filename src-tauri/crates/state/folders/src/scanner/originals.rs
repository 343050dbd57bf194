//! The second step of a scan: finds out what has become of the files in place that differ from their rows.
//!
//! Such a file may only have been touched, or have moved. Both are put right in the table at once, because somebody may
//! want to open the photo. A file counts as gone only after every search has failed, and its absence has lasted.

use std::collections::HashMap;
use std::path::PathBuf;
use std::time::Duration;

use kinfolio_catalog::FileHash;
use tokio::time::Instant;

use super::settling::ABANDONED_TIME;
use super::{Change, Content, HASHING_TIME, Rules, SETTLE_TIME, Scan, Scanner};
use crate::error::Result;
use crate::{Absence, Decision, Folders, Instead, ListedFile};

/// How long the file that overwrites an original may lack its end, before the original counts as gone.
const WRITING_TIME_MAX: Duration = Duration::from_secs(60);

/// If this many files disappear from a folder, it is emptying until [`MANY_FILES_SETTLE_TIME`] has passed without a
/// further disappearance. A file manager may be moving the whole folder, and be busy with a large video.
const MANY_FILES: usize = 5;
const MANY_FILES_SETTLE_TIME: Duration = Duration::from_secs(15);

/// What the scanner remembers about the files in place.
#[derive(Default)]
pub(super) struct State {
    /// The paths that differed when they were last looked into, each with since when it had looked so.
    followed_up: HashMap<PathBuf, Instant>,
    /// Whether the next scan has to look into them again, even if they stay the same.
    pub(super) is_unsettled: bool,
    /// Whether some of them are not hashed yet.
    pub(super) is_hashing: bool,
}

impl Scanner {
    /// Adds the files in place that are gone to a scan. Returns how long that takes if nothing changes.
    pub(super) fn follow_originals(
        &mut self,
        folders: &Folders,
        rules: &dyn Rules,
        now: Instant,
        scan: &mut Scan,
    ) -> Result<Duration> {
        let all = self.directories.values().flat_map(|it| &it.differences);
        let differing = all.filter(|(_, difference)| difference.is_of_original);
        let since = HashMap::from_iter(differing.map(|(path, it)| (path.clone(), it.since)));
        let has_changed = since != self.originals.followed_up;
        if !has_changed && !self.originals.is_unsettled && !scan.has_all_gone {
            return Ok(Duration::ZERO);
        }
        let started_at = Instant::now();
        scan.has_all_gone = false;
        self.originals.is_unsettled = true;
        folders.list_older_copies(self.id)?;
        let survey = folders.survey([(self.id, self.suspects(folders, &since))])?;
        self.originals.is_hashing = folders.check(&survey, HASHING_TIME)?;
        if !folders.search(&survey)? {
            return Ok(Duration::ZERO);
        }
        let mut is_unsettled = self.originals.is_hashing;
        let mut disappearances = Vec::new();
        for mut absence in folders.absences(&survey)? {
            let age = since.get(&absence.file.path).map(|since| now - *since);
            let age = age.unwrap_or_default();
            if absence.instead == Instead::Nothing && absence.file.decision() == Decision::Listed {
                disappearances.push(age);
            }
            if has_lasted(&mut absence, age, rules) {
                scan.changes.push(Change::Gone(absence));
            } else {
                is_unsettled = true;
            }
        }
        let quiet_time = if disappearances.len() < MANY_FILES {
            SETTLE_TIME
        } else {
            MANY_FILES_SETTLE_TIME
        };
        scan.is_emptying = disappearances.iter().any(|age| *age < quiet_time);
        scan.has_all_gone = true;
        self.originals.is_unsettled = is_unsettled || scan.is_emptying;
        self.originals.followed_up = since;
        let is_quiet = !has_changed && !self.originals.is_hashing;
        Ok(if is_quiet {
            started_at.elapsed()
        } else {
            Duration::ZERO
        })
    }

    /// The files in place at these paths.
    fn suspects(&self, folders: &Folders, paths: &HashMap<PathBuf, Instant>) -> Vec<ListedFile> {
        let table = folders.table.lock();
        let mut files = Vec::new();
        for path in paths.keys() {
            let inside = self.folder.as_ref().map(|it| path.strip_prefix(&it.path));
            let Some(Ok(inside)) = inside else { continue };
            let row = table.rows.get(&(self.id, inside.to_owned()));
            let listed = |id: &FileHash| Some(table.listed(*id, table.entry(id, self.id, inside)?));
            files.extend(row.iter().flat_map(|row| &row.originals).filter_map(listed));
        }
        // In the order of their hashes, the first few files are a random sample.
        files.sort_by(|one, other| (one.id, &one.path).cmp(&(other.id, &other.path)));
        files
    }
}

/// Whether an absence of this age counts. It also notes whether the file that is there instead can be imported.
fn has_lasted(absence: &mut Absence, age: Duration, rules: &dyn Rules) -> bool {
    if age < SETTLE_TIME || !matches!(absence.instead, Instead::File(_)) {
        return age >= SETTLE_TIME;
    }
    let content = rules.inspect(&absence.file.path);
    let is_complete = content.is_ok_and(|content| content != Content::Incomplete);
    absence.is_successor_ready = is_complete || age >= ABANDONED_TIME;
    is_complete || age >= WRITING_TIME_MAX
}
