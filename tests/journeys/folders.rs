//! A family's own folders go to a bigger disk, get lost, and come along to a new PC.

use std::fs;
use std::path::{Path, PathBuf};

use harness::desktop::{Failure, Page};
use harness::drives::{Drive, copy_with_times};
use harness::library::{Household, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use harness::session::{Kind, Preferences, UiSession};
use tempfile::TempDir;

use crate::backup::{fill, look_as, restore};
use crate::steps::{
    TILES, click, named, open_page, until_attribute, until_drawn, until_gone, until_said,
};

const PHOTOS: u32 = 12;

const CALM: &str = "Your photos are in your folders and in the backup";
const LOST: &str = "Kinfolio cannot find one of your folders";

const CHOOSE_FOLDER: &str = "Choose the folder with these photos";
const CHOOSE_PLACE: &str = "Choose a disk or folder for the photos";

/// The disks of a family whose photos are in a followed folder.
struct Disks {
    /// It is `F` at first, and has the folder `Photos`.
    photos: Drive,
    /// It is `E`.
    backup: Drive,
    /// The drive letters, which all PCs share because only one runs at a time.
    letters: TempDir,
}

impl Disks {
    /// The disks, and the PC that has them. It has not run yet, so its backup is still empty.
    fn with_pc() -> Result<(Self, Household), Failure> {
        let letters = tempfile::Builder::new()
            .prefix("disks-")
            .rand_bytes(3)
            .tempdir()?;
        let pc = Household::nowhere().with_drives_at(letters.path());
        pc.run(["init", "--name", "Our family", "--device", "Study PC"])
            .succeeded();
        let mut photos = Drive::blank();
        let folder = photos.plug(&pc, 'F').join("Photos");
        copy_with_times(&pc.sample_of("photos", PHOTOS, 1600 * 1200), &folder);
        let mut backup = Drive::blank();
        let backup_folder = backup.plug(&pc, 'E').join("Kinfolio Backup");
        fs::create_dir(&backup_folder)?;
        let mut set_up = pc.command(["household", "--encrypt-bucket", "yes", "--bucket"]);
        ran(set_up.arg(backup_folder)).succeeded();
        ran(pc.command(["import", "--in-place", "--follow"]).arg(folder)).succeeded();
        let disks = Self {
            photos,
            backup,
            letters,
        };
        Ok((disks, pc))
    }

    fn folder(&self) -> PathBuf {
        self.photos.root().join("Photos")
    }

    fn backup_folder(&self) -> PathBuf {
        self.backup.root().join("Kinfolio Backup")
    }

    fn window(&self, pc: Household) -> Result<UiSession, Failure> {
        let letters = self.letters.path();
        let variables = [
            ("KINFOLIO_MOUNTS".to_owned(), letters.display().to_string()),
            ("KINFOLIO_WINDOWS_RULES".to_owned(), "on".to_owned()),
        ];
        let pc = pc.with_drives_at(letters);
        UiSession::at_a_window_with(pc, Preferences::default(), &variables)
    }
}

/// Waits until the status line is green, and says that the folders and the backup have all photos.
fn until_calm(page: &Page) -> Result<(), Failure> {
    until_said(page, "ledger-line", CALM)?;
    until_attribute(page, &named("ledger-line"), "data-tone", "good").map(drop)
}

/// Puts a new photo into a folder, and waits until the library has `count` photos.
fn add_photo(page: &Page, folder: &Path, count: u32) -> Result<(), Failure> {
    let picture = small(&mut Prng::new(count.into()));
    put(&folder.join(format!("202608{count}_120000.png")), &picture);
    until_attribute(
        page,
        &named("photo-count"),
        "data-count",
        &count.to_string(),
    )
    .map(drop)
}

/// The number of originals that a library has copies of.
pub(crate) fn copies(pc: &Household) -> usize {
    let entries = walkdir::WalkDir::new(pc.root().join("blobs")).into_iter();
    entries
        .flatten()
        .filter(|entry| entry.file_name().len() == 64)
        .count()
}

/// The paths and contents of the files in a folder.
pub(crate) fn contents(folder: &Path) -> Result<Vec<(PathBuf, Vec<u8>)>, Failure> {
    let entries = walkdir::WalkDir::new(folder)
        .sort_by_file_name()
        .into_iter();
    let files = entries
        .flatten()
        .filter(|entry| entry.file_type().is_file());
    let read = |entry: walkdir::DirEntry| {
        let inside = entry.path().strip_prefix(folder).unwrap_or(entry.path());
        Ok((inside.to_owned(), fs::read(entry.path())?))
    };
    files.map(read).collect()
}

fn scroll_to(page: &Page, testid: &str) -> Result<(), Failure> {
    let selector = named(testid);
    page.wait(&selector)?;
    let script =
        format!("document.querySelector({selector:?}).scrollIntoView({{ block: 'center' }})");
    page.eval(&script).map(drop)
}

#[test]
fn the_photos_move_to_a_bigger_disk_and_then_the_pc_is_replaced() -> Result<(), Failure> {
    let (mut disks, pc) = Disks::with_pc()?;
    let key = fs::read_to_string(pc.recovery_key())?;
    let old = disks.window(pc)?;
    let page = &old.page;
    until_calm(page)?;
    click(page, "ledger-line")?;
    until_said(page, "own-folder", "F/Photos")?;

    // The family copies the folder with the file manager, and puts the small disk away.
    let mut bigger = Drive::blank();
    copy_with_times(&disks.folder(), &bigger.root().join("Photos"));
    disks.photos.unplug();
    until_attribute(page, &named("own-folder"), "data-state", "away")?;
    until_said(page, "ledger-line", "not connected")?;
    scroll_to(page, "own-folders")?;
    look_as(&old, "folders-away")?;
    bigger.plug(&old.household, 'G');
    disks.photos = bigger;
    page.wait("[data-testid=own-folder][data-state=here]")?;
    until_said(page, "own-folders", "G/Photos")?;
    look_as(&old, "folders-both-disks")?;
    // The small disk may only be in a drawer, so it stays on the list until somebody says that it is replaced.
    click(page, "folder-ask")?;
    until_said(page, "folder-suggestion", "G/Photos")?;
    look_as(&old, "folders-replaced")?;
    click(page, "folder-use-suggestion")?;
    until_gone(page, "folder-question")?;
    until_said(page, "own-folder", "G/Photos")?;
    assert_eq!(page.all(&named("own-folder"))?.len(), 1);
    add_photo(page, &disks.folder(), PHOTOS + 1)?;
    page.until("the backup has the new photo", || {
        let status = old.household.ask_node("/api/v1/ledger");
        let has_all =
            status["in_place_backed_up"] == PHOTOS + 1 && status["bucket"]["blocks_behind"] == 0;
        Ok(has_all.then_some(()))
    })?;
    until_calm(page)?;
    look_as(&old, "folders-bigger-disk")?;
    assert_eq!(copies(&old.household), 0);

    // The PC is gone. The new one gives the photo disk another letter.
    drop(old);
    disks.photos.unplug();
    let before = contents(&disks.folder())?;
    let new = disks.window(Household::nowhere())?;
    let page = &new.page;
    fill(page, "device", "New PC")?;
    restore(page, &disks.backup_folder(), &key, "restore-family")?;
    page.wait(&named("restored-folders"))?;
    look_as(&new, "folders-restored")?;
    click(page, "restored-open")?;
    until_said(page, "folder-question", "no longer in your household")?;
    until_said(page, "ledger-line", LOST)?;
    let wrong = new.household.folder("home");
    new.choose_folder(&named("folder-choose-other"), CHOOSE_FOLDER, &wrong)?;
    page.wait(&named("folder-anyway"))?;
    look_as(&new, "folders-wrong")?;
    click(page, "folder-anyway-cancel")?;
    disks.photos.plug(&new.household, 'D');
    until_said(page, "folder-suggestion", "D/Photos")?;
    look_as(&new, "folders-new-pc")?;
    click(page, "folder-use-suggestion")?;
    until_gone(page, "folder-question")?;
    assert_eq!(contents(&disks.folder())?, before);
    add_photo(page, &disks.folder(), PHOTOS + 2)?;
    until_calm(page)?;
    look_as(&new, "folders-taken-over")?;
    assert_eq!(copies(&new.household), 0);
    open_page(page, "photos")?;
    until_drawn(page)
}

#[test]
fn a_deleted_folder_comes_back_from_the_backup_and_spare_copies_are_freed() -> Result<(), Failure> {
    let (mut disks, pc) = Disks::with_pc()?;
    let session = disks.window(pc)?;
    let page = &session.page;
    until_calm(page)?;
    let before = contents(&disks.folder())?;
    disks.backup.unplug();
    fs::remove_dir_all(disks.folder())?;
    until_said(page, "ledger-line", LOST)?;
    until_said(page, "notices", LOST)?;
    look_as(&session, "folders-notice")?;
    page.click(&page.wait(TILES)?)?;
    until_said(page, "original-failed", "in one of your own folders")?;
    session.picture("folders-viewer")?;
    click(page, "original-where")?;
    until_said(page, "folder-question", "is no longer there")?;
    look_as(&session, "folders-question")?;
    click(page, "folder-get-back")?;
    let place = session.household.folder("home");
    session.choose_folder(&named("get-back-choose"), CHOOSE_PLACE, &place)?;
    page.wait(&named("get-back-place"))?;
    look_as(&session, "folders-get-back")?;
    click(page, "get-back-go")?;
    page.wait(&named("folder-coming-trouble"))?;
    until_said(page, "ledger-line", "back from the backup")?;
    look_as(&session, "folders-coming")?;
    disks.backup.plug(&session.household, 'E');
    until_said(page, "folder-coming", "are back in")?;
    until_calm(page)?;
    page.wait("[data-testid=bucket-card][data-standing=well]")?;
    look_as(&session, "folders-back")?;
    click(page, "folder-coming-close")?;
    let folder = place.join("Photos");
    assert_eq!(contents(&folder)?, before);

    ran(session.household.command(["import"]).arg(&folder)).succeeded();
    scroll_to(page, "folder-free")?;
    look_as(&session, "folders-spare")?;
    click(page, "folder-free")?;
    until_said(page, "free-room", "only in your folder and in the backup")?;
    look_as(&session, "folders-free")?;
    click(page, "free-room-go")?;
    until_said(page, "own-folder", "12 copies were deleted")?;
    assert_eq!(copies(&session.household), 0);
    assert_eq!(contents(&folder)?, before);
    Ok(())
}

#[test]
fn a_browser_shows_the_question_and_gives_the_folder_up() -> Result<(), Failure> {
    let (disks, pc) = Disks::with_pc()?;
    let session = UiSession::at(Kind::Browser, pc, Preferences::default())?;
    let page = &session.page;
    until_calm(page)?;
    click(page, "ledger-line")?;
    scroll_to(page, "own-folders")?;
    look_as(&session, "folders-list")?;
    fs::remove_dir_all(disks.folder())?;
    until_said(page, "folder-question", "open the Kinfolio app on")?;
    assert!(page.all(&named("folder-choose-other"))?.is_empty());
    scroll_to(page, "household-state")?;
    look_as(&session, "folders-question")?;
    click(page, "folder-give-up")?;
    page.wait(&named("give-up-deleted"))?;
    look_as(&session, "folders-give-up")?;
    click(page, "give-up-go")?;
    until_said(page, "ledger-line", "All photos are safe and backed up")?;
    assert_eq!(copies(&session.household), PHOTOS as usize);
    Ok(())
}
