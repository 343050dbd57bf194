//! The household's folders in place, and a person's answers to *Where is this folder now?*

use std::collections::{HashMap, HashSet};
use std::path::PathBuf;
use std::time::Duration;

use kinfolio_catalog::{FileHash, FolderId, FolderRecord, FolderState, LibraryEdit, View};
use kinfolio_common::platform::Disk;
use kinfolio_core::Core;
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::Result;
use kinfolio_core::household::former_folders;
use kinfolio_core::writing::submit::send;
use kinfolio_environment::connected_disks;
use kinfolio_folders::recorded::RecordedFolder;
use kinfolio_folders::{Asked, Status, common_folder, home_folder};
use kinfolio_ingest::watched;
use kinfolio_node::DeviceId;
use kinfolio_replication::in_place as copies;
use parking_lot::Mutex;
use tokio::time::Instant;

pub use kinfolio_folders::{AnswerError, Chosen, Question};
pub use kinfolio_replication::in_place::Progress;

use crate::Library;

/// How long a search for the folder of a lost PC is not repeated, unless a disk is connected.
const SUGGESTION_TIME: Duration = Duration::from_secs(30);

/// The results of those searches.
#[derive(Default)]
pub(crate) struct Suggestions(Mutex<HashMap<FolderId, Suggestion>>);

struct Suggestion {
    at: Instant,
    /// The disks that were connected then.
    disks: Vec<Disk>,
    path: Option<PathBuf>,
}

/// A folder in place of the household.
#[derive(Clone, Debug)]
pub struct Folder {
    /// What the household knows about it. For a folder of this device that is up to date.
    pub record: FolderRecord,
    /// Its device, with the name of that while it is a member.
    pub device: (DeviceId, Option<String>),
    /// Whether a person can answer for it on this device.
    pub is_answered_here: bool,
    /// What a person has to be asked.
    pub question: Option<Question>,
    /// The number of files that the question is about.
    pub missing: u64,
    /// Their length in bytes.
    pub missing_bytes: u64,
    /// The folder inside it that they were all in, if there is one.
    pub missing_in: Option<PathBuf>,
    /// The number of files that are still to be written there.
    pub wanted: u64,
    /// A place at which it may be.
    pub suggestion: Option<PathBuf>,
    /// The number of its files of which the library has copies that it could do without.
    pub spare_copies: u64,
    /// Their length in bytes.
    pub spare_bytes: u64,
    /// How writing files or freeing room goes.
    pub progress: Progress,
}

/// What the status says about the folders in place.
#[derive(Clone, Copy, Debug, Default)]
pub struct Summary {
    /// The folders about which a person has to be asked, here or on another device.
    pub questions: u64,
    /// Those of them that have been away for too long.
    pub overdue: u64,
    /// The other folders of this device whose disks are not connected.
    pub away: u64,
    /// The followed folders with new photos that cannot be imported, and the watched folders that are gone from the
    /// home folder.
    pub with_trouble: u64,
    /// The files that are still to be written from the backup.
    pub wanted: u64,
}

/// What getting a folder back does.
#[derive(Clone, Debug)]
pub struct GettingBack {
    /// The new folder.
    pub folder: FolderId,
    /// Its path.
    pub path: PathBuf,
    /// The number of files that are written there.
    pub files: u64,
    /// The number of the others. Hidden and trashed photos stay in the library, and some photos may have no copy.
    pub left_out: u64,
}

/// Counts what needs attention.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn summary(library: &Library) -> Result<Summary> {
    let watched = watched::list(library.ingest());
    let has_trouble = |(folder, status): &&(watched::Folder, Option<watched::Status>)| {
        // Cards and disks come and go, but a folder in the home folder does not.
        let is_at_home = || home_folder().is_some_and(|home| folder.path.starts_with(home));
        status.as_ref().is_some_and(|status| {
            if folder.in_place {
                status.trouble.is_some()
            } else {
                status.is_missing && is_at_home()
            }
        })
    };
    let with_trouble = watched.iter().filter(has_trouble).count() as u64;
    let core = library.core().showing_hidden(true);
    let count = move |core: &Core, view: &View| {
        let mut summary = Summary {
            with_trouble,
            ..Summary::default()
        };
        for folder in listed(core, view)? {
            summary.questions += u64::from(folder.question.is_some());
            summary.overdue += u64::from(folder.question == Some(Question::Overdue));
            let is_away = folder.is_answered_here && folder.record.state == FolderState::Away;
            summary.away += u64::from(is_away && folder.question.is_none());
            summary.wanted += folder.wanted;
        }
        Ok(summary)
    };
    core.clone().read(move |view| count(&core, view)).await
}

/// All folders in place of the household, those with a question first.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(library: &Library) -> Result<Vec<Folder>> {
    let here = library.clone();
    let core = library.core().showing_hidden(true);
    let describe = move |core: &Core, view: &View| {
        let in_place = &core.stores().folders;
        in_place.locate_all()?;
        let mut folders = listed(core, view)?;
        let former = former_folders::unanswered(core)?;
        for folder in folders.iter_mut().filter(|one| one.is_answered_here) {
            let id = folder.record.id;
            if let Some(former) = former.iter().find(|one| one.record.id == id) {
                folder.suggestion = suggestion(&here, former);
                continue;
            }
            if folder.question.is_some() {
                let asked = in_place.asked(id)?;
                let files = asked.as_ref().map_or(&[][..], Asked::files);
                folder.missing_bytes = files.iter().map(|file| file.state().size).sum();
                let is_part = folder.question == Some(Question::FilesGone);
                folder.missing_in = Some(common_folder(files))
                    .filter(|inside| is_part && inside.iter().next().is_some());
            } else if folder.record.state == FolderState::Here {
                let spare = copies::with_spare_copies(here.replication(), view, id)?;
                folder.spare_copies = spare.len() as u64;
                folder.spare_bytes = spare.iter().map(|file| file.state().size).sum();
            }
            folder.progress = copies::progress(here.replication(), id);
        }
        folders.sort_by_key(|one| {
            (
                one.question.is_none(),
                !one.is_answered_here,
                one.record.path.clone(),
            )
        });
        Ok(folders)
    };
    core.clone().read(move |view| describe(&core, view)).await
}

/// The folders without what takes long to find out. It blocks.
fn listed(core: &Core, view: &View) -> Result<Vec<Folder>> {
    let in_place = &core.stores().folders;
    in_place.locate_once()?;
    let members = core.node().status().members;
    let bare = |record: FolderRecord, device: DeviceId| Folder {
        record,
        device: (
            device,
            members
                .iter()
                .find(|one| one.id == device)
                .map(|one| one.name.clone()),
        ),
        is_answered_here: true,
        question: None,
        missing: 0,
        missing_bytes: 0,
        missing_in: None,
        wanted: 0,
        suggestion: None,
        spare_copies: 0,
        spare_bytes: 0,
        progress: Progress::default(),
    };
    let is_shown = |one: &Status| {
        one.files > 0 || one.folder.following.is_some() && one.state != FolderState::GivenUp
    };
    let own = in_place
        .statuses()
        .into_iter()
        .filter(is_shown)
        .map(|status| Folder {
            question: status.question,
            missing: status.missing as u64,
            wanted: status.wanted as u64,
            suggestion: status.suggestion.clone(),
            ..bare(status.record(), core.device())
        });
    let mut folders = Vec::from_iter(own);
    for RecordedFolder {
        device,
        record,
        files,
    } in former_folders::unanswered(core)?
    {
        let record = FolderRecord {
            state: FolderState::Missing,
            files: files.len() as u64,
            ..record
        };
        folders.push(Folder {
            question: Some(Question::DeviceGone),
            missing: record.files,
            missing_bytes: files.iter().map(|file| file.size).sum(),
            ..bare(record, device)
        });
    }
    for (device, record) in view.folders_in_place()?.folders() {
        let is_of_other = device != core.device() && !former_folders::is_former(core, device);
        if is_of_other && record.state != FolderState::GivenUp {
            let question = match record.state {
                FolderState::Missing => Some(Question::FolderGone),
                _ => record.is_overdue.then_some(Question::Overdue),
            };
            folders.push(Folder {
                is_answered_here: false,
                question,
                ..bare(record.clone(), device)
            });
        }
    }
    Ok(folders)
}

/// Where the folder of a lost PC seems to be on this one. It blocks.
fn suggestion(library: &Library, folder: &RecordedFolder) -> Option<PathBuf> {
    let connected = connected_disks();
    let mut known = library.inner.suggestions.0.lock();
    if let Some(Suggestion { at, disks, path }) = known.get(&folder.record.id)
        && at.elapsed() < SUGGESTION_TIME
        && *disks == connected
    {
        return path.clone();
    }
    let path = library.core().stores().folders.suggest(&folder.asked());
    known.insert(
        folder.record.id,
        Suggestion {
            at: Instant::now(),
            disks: connected,
            path: path.clone(),
        },
    );
    path
}

/// Takes the folder at `path` for a missing one. It reads any path, so it is only for the PC's own user.
///
/// # Errors
/// [`AnswerError`], for example if the folder has less than half of the files and is not meant `anyway`.
pub async fn choose(
    library: &Library,
    id: FolderId,
    path: PathBuf,
    anyway: bool,
) -> Result<Chosen> {
    let core = library.core().clone();
    let plan = move || {
        let asked = asked(&core, id)?;
        let choice = core.stores().folders.plan_choice(&asked, &path, anyway)?;
        Ok((asked, choice))
    };
    let (asked, choice) = library.core().tasks().blocking(plan).await?;
    carry_out(library, move |core| {
        Ok(core.stores().folders.choose(&asked, choice)?)
    })
    .await
}

/// Begins to write the missing files of a folder into a new one in `place`, with the names that they had. It writes to
/// any path, so it is only for the PC's own user.
///
/// # Errors
/// [`AnswerError`], for example if there is too little room.
pub async fn get_back(library: &Library, id: FolderId, place: PathBuf) -> Result<GettingBack> {
    let core = library.core().showing_hidden(false);
    let here = core.clone();
    let plan = move |view: &View| {
        let asked = asked(&here, id)?;
        let available = available(&here, view, &asked)?;
        let new = here
            .stores()
            .folders
            .plan_new_place(&asked, &place, &available)?;
        Ok((asked, new))
    };
    let (asked, new) = core.read(plan).await?;
    let (path, files, left_out) = (
        new.path().to_owned(),
        new.files() as u64,
        new.left_out() as u64,
    );
    let folder = carry_out(library, move |core| {
        Ok(core.stores().folders.get_back(&asked, new)?)
    })
    .await?;
    Ok(GettingBack {
        folder,
        path,
        files,
        left_out,
    })
}

/// The originals of a folder that can be written to a new one.
fn available(core: &Core, view: &View, asked: &Asked) -> Result<HashSet<FileHash>> {
    let places = CopyHolders::of(core);
    let mut available = HashSet::new();
    for file in asked.files() {
        if copies::photo_safe_for_folder(view, &file.id)?.is_none() {
            continue;
        }
        let recorded = view.copies_in_household(&file.id)?;
        let is_elsewhere = |device: &DeviceId| {
            *device != core.device() && !former_folders::is_former(core, *device)
        };
        let has_source = places.copies(view, &file.id)?.count() > 0
            || !recorded.backups.is_empty()
            || recorded.in_place.iter().any(is_elsewhere);
        available.extend(has_source.then_some(file.id));
    }
    Ok(available)
}

/// Stops asking for a folder, or for the files that it lacks. Their photos stay, and this device copies them from the
/// backup if it keeps originals. If the person has `deleted` the files, they are offered for the trash.
///
/// # Errors
/// [`AnswerError::Unknown`], or the answer cannot be written.
pub async fn give_up(library: &Library, id: FolderId, deleted: bool) -> Result<()> {
    let core = library.core().clone();
    let asked = library
        .core()
        .tasks()
        .blocking(move || asked(&core, id))
        .await?;
    let give_up = move |core: &Core| {
        let in_place = &core.stores().folders;
        in_place.give_up(&asked)?;
        // A photo may also be in a folder that is here, or in one that nobody has answered for yet.
        let open = former_folders::unanswered(core)?
            .into_iter()
            .flat_map(|folder| folder.files);
        let open = HashSet::<_>::from_iter(open.map(|file| file.id));
        let ids = asked.files().iter().filter(|_| deleted).map(|file| file.id);
        let ids = ids.filter(|id| !open.contains(id) && in_place.folders_of(id).is_empty());
        Ok(in_place.offer_for_trash(&Vec::from_iter(ids), true)?)
    };
    carry_out(library, give_up).await
}

/// Begins to delete the library's copies of the files in a folder, as far as the backup has them.
///
/// # Errors
/// [`AnswerError::Unknown`], or this device cannot change the household.
pub async fn free_room(library: &Library, id: FolderId) -> Result<()> {
    if library.core().stores().folders.folder(id).is_none() {
        return Err(AnswerError::Unknown(id.to_string()).into());
    }
    continue_household(library.core()).await?;
    copies::free_room(library.replication(), id);
    Ok(())
}

/// The folder with this id, of this device or of one that is gone. It blocks.
fn asked(core: &Core, id: FolderId) -> Result<Asked> {
    if let Some(asked) = core.stores().folders.asked(id)? {
        return Ok(asked);
    }
    let mut former = former_folders::unanswered(core)?.into_iter();
    let folder = former.find(|one| one.record.id == id);
    Ok(folder
        .ok_or_else(|| AnswerError::Unknown(id.to_string()))?
        .asked())
}

/// Carries out an answer, and tells the household before the caller hears of it.
async fn carry_out<T: Send + 'static>(
    library: &Library,
    answer: impl FnOnce(&Core) -> Result<T> + Send + 'static,
) -> Result<T> {
    continue_household(library.core()).await?;
    let core = library.core().clone();
    let result = library
        .core()
        .tasks()
        .blocking(move || answer(&core))
        .await?;
    watched::record_answer(library.ingest()).await?;
    Ok(result)
}

/// On a restored device an answer is the first change, with which it continues the household. That can be refused, so
/// it comes before anything else is written.
async fn continue_household(core: &Core) -> Result<()> {
    if !core.belongs() {
        send(core, vec![LibraryEdit::Nothing.encode()]).await?;
    }
    Ok(())
}
