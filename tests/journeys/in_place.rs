//! A laptop with little room: the library goes on another disk, and the photos stay in their folder.

use std::fs;

use harness::desktop::Failure;
use harness::disk::other_disk;
use harness::session::{Preferences, UiSession};

use crate::folders::{contents, copies};
use crate::looks::faults;
use crate::steps::{click, named, open_fold, open_page, until_drawn, until_gone, until_said};

const CHOOSE_DISK: &str = "Choose a disk or folder for the library";

#[test]
fn photos_stay_in_their_folder_while_the_library_changes_its_disk() -> Result<(), Failure> {
    let session = UiSession::at_a_new_window(Preferences::default())?;
    let disk = other_disk();
    let page = &session.page;
    let home = &session.household;
    session.choose_folder(&named("folder-choose"), CHOOSE_DISK, disk.path())?;
    until_said(page, "first-folder", "Kinfolio library")?;
    session.picture("first-folder")?;
    page.type_into(&page.wait("input[name=household]")?, "Home")?;
    page.click(&page.wait("[data-testid=first-start] button[type=submit]")?)?;
    click(page, "import-button")?;
    let there = disk.path().join("Kinfolio library");
    assert!(there.join("library.toml").exists());

    let photos = home.folder("Pictures");
    fs::create_dir(&photos)?;
    for seed in 1..=6 {
        let picture = harness::pictures::small(&mut harness::prng::Prng::new(seed));
        fs::write(photos.join(format!("2019080{seed}_120000.png")), picture)?;
    }
    let before = contents(&photos)?;
    session.choose_folder(
        &named("menu-in-place"),
        "Choose a folder of photos",
        &photos,
    )?;
    until_said(page, "room", "Import 6 files")?;
    assert_eq!(faults(page)?, [""; 0]);
    session.picture("room")?;
    click(page, "room-go")?;
    until_said(
        page,
        "import-safety",
        "The photos in your own folders are not safe yet",
    )?;
    until_drawn(page)?;
    session.picture("receipt-in-place")?;
    click(page, "import-close")?;

    open_page(page, "settings")?;
    open_fold(page, "settings-advanced")?;
    click(page, "disk-back")?;
    page.wait(&named("disk-go"))?;
    session.picture("move-library")?;
    click(page, "disk-go")?;
    page.until("the library has moved", || {
        Ok((!there.exists()).then_some(()))
    })?;
    until_gone(page, "disk")?;
    page.wait(&named("disk-move"))?;
    assert!(home.root().join("library.toml").exists());
    assert_eq!(home.json(["verify", "--deep"])["originals"], 6);
    assert_eq!(copies(home), 0);
    assert_eq!(contents(&photos)?, before);
    open_page(page, "photos")?;
    until_drawn(page)
}

#[test]
fn the_window_waits_for_the_disk_of_its_library() -> Result<(), Failure> {
    let home = harness::library::Household::found();
    let disk = other_disk();
    home.json(["move", "--to", &disk.path().to_string_lossy()]);
    let there = disk.path().join("Kinfolio library");
    let away = disk.path().join("away");
    fs::rename(&there, &away)?;
    let session = UiSession::at_a_window(
        home,
        Preferences {
            dark: true,
            german: true,
        },
    )?;
    session.page.wait(&named("folder-missing"))?;
    assert_eq!(faults(&session.page)?, [""; 0]);
    session.picture("folder-missing")?;
    fs::rename(&away, &there)?;
    click(&session.page, "folder-again")?;
    session.page.wait(&named("empty-library")).map(drop)
}
