//! The worker that acts on what the scanner of one folder yields. Watched folders and folders in place each have one.
//!
//! | the scanner yields | the worker |
//! |---|---|
//! | a new or changed file | imports it, and admission decides whether it is a photo, a version or a duplicate |
//! | a file that has moved, or has a new sidecar | imports it again, without the folder's tags and albums |
//! | a file in place that is gone | imports what has replaced it, and decides about the loss (`in_place/absences.rs`) |
//!
//! Each folder has its own worker, so that a share that hangs in the middle of a file stops no other folder.

mod rules;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_catalog::{FileHash, FolderId, Following, View};
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::now_ms;
use kinfolio_folders::scanner::{Change, Found, Scan, Verdict};
use kinfolio_folders::{Absence, Folder, Reason, Scanner};
use kinfolio_formats::endings::has_media_name;
use kinfolio_formats::names::escaped_path;
use kinfolio_ingest_pipeline::arriving_lists;
use kinfolio_messages::{Message, Trouble};
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::damaged_files::{self, without_endings};
use crate::file_list::FileList;
use crate::import::{self, Job, JobState, Request};
use crate::in_place::{absences, deleted, moves, successors};
use crate::{Ingest, messages, unfinished};
use rules::{ImportRules, reason_of};

/// The pause after an import that has failed as a whole, as on a full disk.
const FAILURE_PAUSE: Duration = Duration::from_secs(60);

pub(crate) struct Scanning {
    id: FolderId,
    /// It is locked only on the thread of a scan, and between two scans.
    scanner: Arc<Mutex<Scanner>>,
    /// Changes when there is a reason to look at all files in place. `None` for a folder whose files are copied.
    file_news: Option<watch::Receiver<()>>,
    /// The absent originals that were already searched for as moved and changed files. Each is searched for once.
    untraced: BTreeSet<FileHash>,
}

/// The changes of one scan, by what is done about them.
#[derive(Default)]
struct Plan {
    /// The photos that get the folder's tags and albums.
    arrived: Vec<Found>,
    /// The photos that have had them. They must not return to an album that somebody has taken them out of.
    again: Vec<Found>,
    /// The files that are no photos.
    others: Vec<Found>,
    gone: Vec<Absence>,
}

impl Worker<Ingest> for Scanning {
    const WORK: Work = Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Ingest> = Errors::Log("cannot scan a folder");
    const TRIGGERS: &'static [Trigger] = &[Trigger::FolderInPlace];
    const COLLECT: Duration = Duration::from_millis(500);

    fn own_changes(ingest: &Ingest) -> Option<watch::Receiver<()>> {
        Some(ingest.stores().folders.file_news())
    }

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        if let Some(news) = &mut self.file_news {
            ingest.tasks().after_first_photos().await;
            if news.borrow_and_update().has_changed() {
                self.scanner.lock().look_at_all();
            }
        }
        let scan = |scanner: &mut Scanner, ingest: &Ingest| {
            Ok(scanner.scan(
                &ingest.stores().folders,
                &ImportRules(ingest),
                Instant::now(),
            )?)
        };
        let Scan {
            changes,
            has_all_gone,
            is_emptying,
        } = self.with_scanner(ingest, scan).await?;
        let mut plan = Plan::of(changes);
        // Background work must not make the first change of a restored device. A person has to decide that, for example
        // by watching a folder.
        if !self.scanner.lock().is_following() && !ingest.may_record() {
            plan.again.clear();
            plan.gone
                .iter_mut()
                .for_each(|it| it.is_successor_ready = false);
        }
        let has_files = plan.has_files();
        // The photos get their new folders first, because the import of a new version starts from those.
        let is_about_originals = has_all_gone && self.file_news.is_some();
        if is_about_originals {
            moves::record(ingest).await?;
        }
        if has_all_gone && plan.gone.is_empty() {
            self.untraced.clear();
        }
        let successors = self.successors(ingest, &plan.gone).await?;
        let gone = std::mem::take(&mut plan.gone);
        let failure = self.import(ingest, plan, successors).await?;
        if is_about_originals {
            let here = ingest.clone();
            let id = self.id;
            let decide =
                move |view: &View| absences::decide_and_note(&here, view, id, gone, is_emptying);
            let awaited = ingest.read(decide).await?;
            deleted::follow_up(ingest, Some(id), awaited).await?;
        }
        let has_failed = failure.is_some();
        self.report(ingest, failure);
        Ok(if has_failed {
            Next::After(FAILURE_PAUSE)
        } else if has_files {
            // More files may be ready, because a scan yields only a limited number.
            Next::Now
        } else {
            Next::Within(self.scanner.lock().pause(Instant::now()))
        })
    }
}

impl Plan {
    fn of(changes: Vec<Change>) -> Self {
        let mut plan = Self::default();
        for change in changes {
            match change {
                Change::New(file) | Change::Changed(file) if file.is_photo => {
                    plan.arrived.push(file);
                }
                Change::New(file) | Change::Changed(file) => plan.others.push(file),
                Change::Moved(file) | Change::Described(file) => plan.again.push(file),
                Change::Gone(absence) => plan.gone.push(absence),
            }
        }
        plan
    }

    fn has_files(&self) -> bool {
        self.arrived.len() + self.again.len() + self.others.len() > 0
    }
}

impl Scanning {
    pub(crate) fn new(ingest: &Ingest, folder: &Folder) -> Self {
        Self {
            id: folder.id,
            scanner: Arc::new(Mutex::new(Scanner::new(folder.id))),
            file_news: (!folder.is_copied).then(|| ingest.stores().folders.file_news()),
            untraced: BTreeSet::new(),
        }
    }

    /// Runs work that reads in the folder. A share that hangs must not keep the library from closing, so the library
    /// does not wait for this thread.
    async fn with_scanner<T: Send + 'static>(
        &self,
        ingest: &Ingest,
        work: impl FnOnce(&mut Scanner, &Ingest) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let (scanner, here) = (self.scanner.clone(), ingest.clone());
        tokio::task::spawn_blocking(move || work(&mut scanner.lock(), &here)).await?
    }

    /// The files that the absent originals have become, as far as they have to be imported.
    async fn successors(&mut self, ingest: &Ingest, gone: &[Absence]) -> Result<BTreeSet<PathBuf>> {
        if gone.is_empty() {
            return Ok(BTreeSet::new());
        }
        let (here, gone) = (ingest.clone(), gone.to_vec());
        let mut untraced = std::mem::take(&mut self.untraced);
        let find = move |view: &View| {
            let paths = successors::of(&here, view, gone, &mut untraced)?;
            Ok((paths, untraced))
        };
        let paths;
        (paths, self.untraced) = ingest.read(find).await?;
        Ok(paths)
    }

    /// Imports the files of a plan, and tells the scanner what has become of each. Returns why an import has failed as
    /// a whole.
    async fn import(
        &self,
        ingest: &Ingest,
        plan: Plan,
        mut successors: BTreeSet<PathBuf>,
    ) -> Result<Option<Trouble>> {
        if !plan.has_files() && successors.is_empty() {
            return Ok(None);
        }
        let all = ingest.stores().folders.in_use();
        let Some(folder) = all.iter().find(|folder| folder.id == self.id) else {
            return Ok(None);
        };
        for file in plan.arrived.iter().chain(&plan.again) {
            successors.remove(&file.path);
        }
        let mut verdicts = Vec::new();
        let mut failure = None;
        let mut batches = by_labels(&all, plan.arrived);
        batches.push((Following::default(), plan.again));
        for (labels, files) in batches {
            let mut paths = Vec::from_iter(files.iter().map(|file| file.path.clone()));
            if labels == Following::default() {
                paths.extend(std::mem::take(&mut successors));
            }
            if paths.is_empty() {
                continue;
            }
            let job = self.import_paths(ingest, folder, paths, labels).await;
            if job.state == JobState::Done {
                verdicts.extend(verdicts_of(&job, files));
            } else {
                let code = job.error_code.unwrap_or("import_failed");
                failure = Some(Trouble::coded(code, job.error.unwrap_or_default()));
            }
        }
        let finish = move |scanner: &mut Scanner, ingest: &Ingest| {
            let folders = &ingest.stores().folders;
            let lists = look_at_others(ingest, &plan.others)?;
            let no_photo = |file| (file, Verdict::LeftOut(Reason::NoPhoto));
            verdicts.extend(plan.others.into_iter().map(no_photo));
            scanner.finish(folders, &ImportRules(ingest), verdicts)?;
            // The photos may have come before the list that hides or shows them.
            scanner.read_again(folders, &arriving_lists::photos_of(&lists), Instant::now());
            Ok(())
        };
        self.with_scanner(ingest, finish).await?;
        Ok(failure)
    }

    async fn import_paths(
        &self,
        ingest: &Ingest,
        folder: &Folder,
        paths: Vec<PathBuf>,
        Following { tags, albums }: Following,
    ) -> Job {
        let request = Request {
            paths,
            tags,
            albums,
            in_place: !folder.is_copied,
            ..Request::default()
        };
        let job = import::automatically(ingest, request).await;
        if let Err(error) = unfinished::trash_by_name(ingest, job.ids.clone()).await {
            tracing::warn!(%error, "unfinished copies of new photos may remain");
        }
        let added = job.added - job.versions;
        if added > 0 {
            super::change_status(ingest, self.id, |status| {
                status.added += added;
                status.added_ms = Some(now_ms());
            });
        }
        job
    }

    /// Updates the folder's status.
    fn report(&self, ingest: &Ingest, failure: Option<Trouble>) {
        let scanner = self.scanner.lock();
        let named = |path, reason: &Message| (escaped_path(path), reason.clone());
        let rejected = FileList::from_iter(scanner.troubles().map(|(path, why)| named(path, why)));
        let (count, left_out) = scanner.left_out();
        let left_out = FileList::partial(
            count,
            left_out.map(|(path, why)| named(path, why)).collect(),
        );
        let trouble = failure.or_else(|| {
            let (path, reason) = rejected.first().first()?;
            let about = messages::ABOUT_FILE.with("path", path);
            Some(about.with_part("reason", reason.clone()).into())
        });
        let is_missing = !scanner.is_following();
        super::change_status(ingest, self.id, |status| {
            if trouble != status.trouble {
                let trouble = trouble.as_ref().map(|trouble| &trouble.text);
                tracing::info!(trouble, "the trouble of a folder has changed");
            }
            (status.is_missing, status.waiting) = (is_missing, scanner.waiting());
            (status.rejected, status.left_out, status.trouble) = (rejected, left_out, trouble);
        });
    }
}

/// Groups new files by the tags and albums that they get: those of all followed folders around them. If one folder lies
/// inside another, it then does not matter whose scanner finds a file first.
fn by_labels(folders: &[Folder], files: Vec<Found>) -> Vec<(Following, Vec<Found>)> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for file in files {
        let around = folders
            .iter()
            .filter(|it| it.path.is_absolute() && file.path.starts_with(&it.path));
        let all = around.filter_map(|folder| folder.following.as_ref());
        let tags = BTreeSet::from_iter(all.clone().flat_map(|labels| &labels.tags));
        let albums = BTreeSet::from_iter(all.flat_map(|labels| &labels.albums));
        groups.entry((tags, albums)).or_default().push(file);
    }
    let owned = |names: BTreeSet<&String>| names.into_iter().cloned().collect();
    let with_labels = |((tags, albums), files)| {
        let (tags, albums) = (owned(tags), owned(albums));
        (Following { tags, albums }, files)
    };
    groups.into_iter().map(with_labels).collect()
}

/// What a finished import has made of each of these files. A scan yields fewer files than a job lists.
fn verdicts_of(job: &Job, files: Vec<Found>) -> Vec<(Found, Verdict)> {
    let rejected = HashMap::<_, _>::from_iter(job.rejected.first().iter().cloned());
    let left_out = HashMap::<_, _>::from_iter(job.left_out.first().iter().cloned());
    let with_verdict = |file: Found| {
        let path = escaped_path(&file.path);
        let verdict = match (rejected.get(&path), left_out.get(&path)) {
            (Some(trouble), _) => Verdict::Failed(trouble.clone()),
            (None, Some(reason)) => Verdict::LeftOut(reason_of(reason)),
            (None, None) => Verdict::Imported,
        };
        (file, verdict)
    };
    files.into_iter().map(with_verdict).collect()
}

/// Notes the damage among new files that are no photos, and returns those that may be lists about photos. It blocks.
fn look_at_others(ingest: &Ingest, files: &[Found]) -> Result<Vec<PathBuf>> {
    let mut lists = Vec::new();
    for Found { path, .. } in files {
        if arriving_lists::is_list(path) {
            lists.push(path.clone());
        } else if without_endings(path).any(|shorter| has_media_name(&shorter)) {
            damaged_files::note_if_was_photo(ingest, path)?;
        }
    }
    Ok(lists)
}
