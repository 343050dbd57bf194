//! The words of notifications, and the memory that makes each of them come only once.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_api_types::words::Words;
use kinfolio_library::catalog::ImportId;
use kinfolio_library::import::{Job, JobState};
use kinfolio_library::memories::OnThisDay;
use kinfolio_status::warnings::Warning;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::preferences::{read, save};

const FILE: &str = "notified.json";

/// A problem counts as solved when it has been gone for this long while the app runs. Right after a start the status
/// does not know yet that the backup disk is still missing, and every start would notify again.
const SOLVED_AFTER: Duration = Duration::from_mins(10);

/// One notification.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Notice {
    pub(super) title: String,
    pub(super) body: String,
}

impl Notice {
    pub(super) fn of_import(job: &Job, words: &Words) -> Self {
        let further = [
            ("import.receipt.duplicate", job.duplicate),
            ("import.receipt.rejected", job.rejected.count()),
            ("import.left-out", job.left_out.count()),
        ];
        let counts = [("import.receipt.added", job.added)]
            .into_iter()
            .chain(further.into_iter().filter(|(_, count)| *count > 0));
        let receipt =
            Vec::from_iter(counts.map(|(key, count)| words.filled(key, count, &[]))).join(" · ");
        match job.state {
            JobState::Failed => Self {
                title: words.text("import.failed"),
                body: format!("{}\n{receipt}", words.text("notice.import.why")),
            },
            _ if job.rejected.count() > 0 => Self {
                title: words.text("import.incomplete"),
                body: receipt,
            },
            _ => Self {
                title: words.text("import.done"),
                body: receipt,
            },
        }
    }

    /// `None` if there is nothing to remember.
    pub(super) fn of_day(day: &OnThisDay, words: &Words) -> Option<Self> {
        let birthdays = day
            .birthdays
            .iter()
            .map(|name| words.filled("day.birthday", 0, &[("name", name)]));
        let years = words.list(&Vec::from_iter(day.years.iter().map(ToString::to_string)));
        let photos =
            (day.photos > 0).then(|| words.filled("day.notice", day.photos, &[("years", &years)]));
        let lines = Vec::from_iter(birthdays.chain(photos));
        (!lines.is_empty()).then(|| Self {
            title: words.text("day.title"),
            body: lines.join("\n"),
        })
    }
}

/// What people have been told already.
pub(super) struct Notified {
    file: Option<PathBuf>,
    /// The problems by their keys, each with the last time at which it was seen.
    problems: BTreeMap<String, Instant>,
    /// The last date for which photos of earlier years were looked for.
    day: String,
    finished_imports: Vec<ImportId>,
}

/// The part of [`Notified`] that outlasts a restart.
#[derive(Default, Serialize, Deserialize)]
struct Saved {
    problems: BTreeSet<String>,
    day: String,
}

impl Notified {
    pub(super) fn read(folder: Option<&Path>) -> Self {
        let file = folder.map(|folder| folder.join(FILE));
        let Saved { problems, day } = file.as_deref().map(read).unwrap_or_default();
        let problems = problems
            .into_iter()
            .map(|key| (key, Instant::now()))
            .collect();
        Self {
            file,
            problems,
            day,
            finished_imports: Vec::new(),
        }
    }

    /// Notifications for those of the current problems that are new, or that have returned after they were solved.
    pub(super) fn new_warnings(&mut self, current: Vec<Warning>) -> Vec<Notice> {
        let mut notices = Vec::new();
        for Warning { key, title, body } in current {
            if self.problems.insert(key, Instant::now()).is_none() {
                notices.push(Notice { title, body });
            }
        }
        let count = self.problems.len();
        self.problems
            .retain(|_, seen| seen.elapsed() < SOLVED_AFTER);
        if !notices.is_empty() || self.problems.len() < count {
            self.save();
        }
        notices
    }

    /// The imports that have ended since the last call, unless somebody has cancelled them.
    pub(super) fn newly_finished<'a>(&mut self, imports: &'a [Job]) -> Vec<&'a Job> {
        let finished = imports
            .iter()
            .filter(|job| matches!(job.state, JobState::Done | JobState::Failed));
        let known = std::mem::replace(
            &mut self.finished_imports,
            finished.clone().map(|job| job.id).collect(),
        );
        finished.filter(|job| !known.contains(&job.id)).collect()
    }

    /// Returns true once for each date.
    pub(super) fn is_new_day(&mut self, date: &str) -> bool {
        let is_new = self.day != date;
        if is_new {
            date.clone_into(&mut self.day);
            self.save();
        }
        is_new
    }

    fn save(&self) {
        if let Some(file) = &self.file {
            save(
                file,
                &Saved {
                    problems: self.problems.keys().cloned().collect(),
                    day: self.day.clone(),
                },
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn notifies(notified: &mut Notified, is_missing: bool) -> bool {
        let missing = Warning {
            key: "backup".to_owned(),
            title: String::new(),
            body: String::new(),
        };
        !notified
            .new_warnings(Vec::from_iter(is_missing.then_some(missing)))
            .is_empty()
    }

    #[tokio::test(start_paused = true)]
    async fn a_problem_is_notified_once_across_restarts_and_again_after_it_was_solved() {
        let folder = tempfile::tempdir().unwrap();
        let mut notified = Notified::read(Some(folder.path()));
        assert!(notifies(&mut notified, true));
        tokio::time::advance(2 * SOLVED_AFTER).await;
        assert!(!notifies(&mut notified, true));

        let mut restarted = Notified::read(Some(folder.path()));
        assert!(
            !notifies(&mut restarted, false),
            "the status does not know yet"
        );
        assert!(!notifies(&mut restarted, true));
        tokio::time::advance(SOLVED_AFTER).await;
        assert!(!notifies(&mut restarted, false));
        assert!(notifies(&mut restarted, true));
    }

    #[test]
    fn the_day_is_told_once_with_its_birthdays_and_years() {
        let mut notified = Notified::read(None);
        assert_eq!(
            ["2027-01-05", "2027-01-05", "2027-01-06"].map(|day| notified.is_new_day(day)),
            [true, false, true]
        );
        let words = Words::new(["en"]);
        assert_eq!(Notice::of_day(&OnThisDay::default(), &words), None);
        let day = OnThisDay {
            years: vec![2024, 2021, 2019],
            photos: 12,
            birthdays: vec!["Anna".to_owned()],
        };
        let notice = Notice::of_day(&day, &words).unwrap();
        assert_eq!(
            notice.body,
            "It’s Anna’s birthday\n12 photos from 2024, 2021 and 2019"
        );
    }
}
