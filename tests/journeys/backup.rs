//! A parent sets up the backup on a disk or in a cloud, and gets everything back from there.

use std::fs;
use std::path::{Path, PathBuf};

use harness::desktop::{Failure, Page};
use harness::disk::other_disk;
use harness::emulator::{Cloud, Emulator};
use harness::library::{Household, eventually};
use harness::pictures;
use harness::prng::Prng;
use harness::session::{Kind, Preferences, UiSession, resize};

use crate::in_window_and_browser;
use crate::looks::faults;
use crate::steps::{click, library_of, named, until_gone, until_said};

in_window_and_browser! {
    differs: a_backup_is_set_up_in_a_folder;
    same: a_backup_is_set_up_in_a_cloud_that_votes, backup_credentials_are_entered_on_the_second_pc;
}

const WELL: &str = "[data-testid=bucket-card][data-standing=well]";

/// [`look_as`] for a page about the backup.
pub(crate) fn look(session: &UiSession, name: &str) -> Result<(), Failure> {
    look_as(session, &format!("backup-{name}"))
}

/// Checks the page with axe-core, and keeps pictures: light and dark, and in a browser also as narrow as a phone.
pub(crate) fn look_as(session: &UiSession, name: &str) -> Result<(), Failure> {
    let page = &session.page;
    for theme in harness::looks(["dark", "light"], 0) {
        page.eval(&format!(
            "document.documentElement.dataset.theme = '{theme}'"
        ))?;
        page.until("the end of transitions", || {
            Ok(page.is_still()?.then_some(()))
        })?;
        assert_eq!(faults(page)?, [""; 0], "{name}, {theme}");
        session.picture(&format!("{name}-{theme}"))?;
        if session.address().is_some() {
            resize(page, 375, 800)?;
            session.picture(&format!("{name}-{theme}-phone"))?;
            resize(page, 1280, 800)?;
            // A click that follows must find the buttons where they stay.
            page.eval("return new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")?;
        }
    }
    Ok(())
}

pub(crate) fn fill(page: &Page, name: &str, text: &str) -> Result<(), Failure> {
    let field = page.wait(&format!("form [name={name}]"))?;
    page.clear(&field)?;
    page.type_into(&field, text)
}

fn enter_credentials(page: &Page, emulator: &Emulator) -> Result<(), Failure> {
    for (name, value) in emulator.credentials().as_object().into_iter().flatten() {
        fill(page, name, value.as_str().unwrap_or_default())?;
    }
    Ok(())
}

fn enter_and_test_s3(page: &Page, emulator: &Emulator) -> Result<(), Failure> {
    page.click(&page.wait("label:has([data-testid=location-s3])")?)?;
    fill(page, "bucket", "photos/home")?;
    enter_credentials(page, emulator)?;
    click(page, "location-test")?;
    page.wait("[data-testid=location-result][data-works=true]")
        .map(drop)
}

fn open_dialog(session: &UiSession) -> Result<(), Failure> {
    let page = &session.page;
    click(page, "ledger-line")?;
    click(page, "change-bucket")?;
    session.give_token_again()?;
    until_gone(page, "token-dialog")?;
    until_said(page, "location-again", "again")?;
    page.click(&page.wait("input[name=has-key]")?)
}

fn a_backup_is_set_up_in_a_folder(kind: Kind) -> Result<(), Failure> {
    let session = UiSession::at(kind, library_of(2), Preferences::default())?;
    let page = &session.page;
    let disk = session.household.folder("disk");
    let backup = disk.join("Family/Kinfolio Backup");
    fs::create_dir_all(disk.join("Family"))?;
    open_dialog(&session)?;
    if kind == Kind::Browser {
        fill(page, "bucket", &disk.to_string_lossy())?;
        // The warning moves the button.
        page.wait(&named("location-same-disk"))?;
        click(page, "location-choose")?;
        page.wait(&named("location-folder"))?;
        look(&session, "chooser")?;
        click(page, "location-folder")?;
        until_gone(page, "location-folder")?;
        click(page, "location-use")?;
    } else {
        fill(page, "bucket", &backup.to_string_lossy())?;
    }
    page.wait(&named("location-same-disk"))?;
    look(&session, "folder")?;
    click(page, "bucket-save")?;
    page.wait(WELL)?;
    assert!(backup.join("encrypted").exists());
    Ok(())
}

fn a_backup_is_set_up_in_a_cloud_that_votes(kind: Kind) -> Result<(), Failure> {
    let emulator = Emulator::start(Cloud::S3);
    let first = library_of(2);
    let _node = first.serve();
    let session = UiSession::at(kind, first.joined("Laptop"), Preferences::default())?;
    let page = &session.page;
    open_dialog(&session)?;
    enter_and_test_s3(page, &emulator)?;
    look(&session, "cloud")?;
    click(page, "bucket-save")?;
    page.wait(&named("vote-give"))?;
    page.wait(WELL)?;
    look(&session, "vote")?;
    page.click(&page.wait("[data-testid=vote-give]:enabled")?)?;
    page.wait(&named("vote-given"))?;
    eventually("the cloud votes", || {
        (first.json(["household"])["bucket_voter"] == true).then_some(())
    });
    Ok(())
}

fn backup_credentials_are_entered_on_the_second_pc(kind: Kind) -> Result<(), Failure> {
    let emulator = Emulator::start(Cloud::Azure);
    let first = Household::found();
    let _node = first.serve_with(emulator.variables());
    first.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &emulator.url("home"),
    ]);
    let german = Preferences {
        german: true,
        dark: false,
    };
    let session = UiSession::at(kind, first.joined("Laptop"), german)?;
    let page = &session.page;
    click(page, "ledger-line")?;
    page.wait(&named("bucket-no-credentials"))?;
    page.eval("document.querySelector('[data-testid=bucket-card]').scrollIntoView()")?;
    look(&session, "card")?;
    click(page, "bucket-credentials")?;
    enter_credentials(page, &emulator)?;
    look(&session, "credentials")?;
    click(page, "credentials-go")?;
    session.give_token_again()?;
    page.wait(WELL).map(drop)
}

#[test]
fn a_library_is_restored_from_a_cloud_on_the_welcome_page() -> Result<(), Failure> {
    let emulator = Emulator::start(Cloud::S3);
    let lost = library_of(2);
    let node = lost.serve_with(emulator.variables());
    lost.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &emulator.url("home"),
    ]);
    eventually("the backup has all", || {
        let told = &lost.ask_node("/api/v1/tasks")["bucket"];
        (told["originals"] == 2 && told["blocks_behind"] == 0).then_some(())
    });
    node.kill();

    let session = UiSession::at_a_new_window(Preferences::default())?;
    let page = &session.page;
    click(page, "door-restore")?;
    until_said(page, "location-again", "again")?;
    assert!(page.all(".fault")?.is_empty());
    look(&session, "restore-disk")?;
    enter_and_test_s3(page, &emulator)?;
    fill(page, "key", fs::read_to_string(lost.recovery_key())?.trim())?;
    click(page, "restore-family")?;
    look(&session, "restore-cloud")?;
    page.click(&page.wait("button[type=submit]")?)?;
    until_said(page, "restored-without", "watched folders")?;
    look(&session, "restored")?;
    eventually("the originals come with the saved credentials", || {
        let verified = session.household.run(["verify", "--deep", "--json"]);
        (verified.code == Some(0) && verified.json()["originals"] == 2).then_some(())
    });
    Ok(())
}

/// Waits until the backup of a running device has all its changes, and this many originals.
pub(crate) fn until_backed_up(page: &Page, pc: &Household, originals: u32) -> Result<(), Failure> {
    page.until("the backup has all", || {
        let told = &pc.ask_node("/api/v1/ledger")["bucket"];
        Ok((told["originals"] == originals && told["blocks_behind"] == 0).then_some(()))
    })
}

/// Restores at the first start. `answer` says what the PC is for.
pub(crate) fn restore(page: &Page, backup: &Path, key: &str, answer: &str) -> Result<(), Failure> {
    click(page, "door-restore")?;
    until_said(page, "location-again", "again")?;
    fill(page, "bucket", &backup.to_string_lossy())?;
    fill(page, "key", key.trim())?;
    click(page, answer)?;
    page.click(&page.wait("button[type=submit]")?)
}

#[test]
fn a_spare_pc_only_looks_at_the_backup_until_it_starts_over() -> Result<(), Failure> {
    let home = library_of(2);
    let disk = other_disk();
    home.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &disk.path().to_string_lossy(),
    ]);
    let node = home.serve();
    let session = UiSession::at_a_new_window(Preferences::default())?;
    let page = &session.page;
    until_backed_up(page, &home, 2)?;
    node.kill();
    let key = fs::read_to_string(home.recovery_key())?;
    restore(page, disk.path(), &key, "restore-spare")?;
    page.wait(&named("restored-read-only"))?;
    click(page, "restored-open")?;
    until_said(page, "ledger-line", "only looks at the backup")?;
    until_said(page, "photo-count", "2 photos")?;
    let refused = session
        .household
        .run(["edit", "-is:trashed", "--add-tag", "spare"]);
    assert!(
        refused.stderr.contains("only to look at the backup"),
        "{refused:?}"
    );
    click(page, "ledger-line")?;
    page.wait(&named("household-settings"))?;
    assert!(page.all(&named("household-risk"))?.is_empty());
    look(&session, "spare")?;
    click(page, "start-over-go")?;
    click(page, "start-over-dialog-go")?;
    page.wait(&named("door-restore")).map(drop)
}

/// The segments of the ledger in a backup that is not encrypted, and their spares.
fn segments(backup: &Path) -> Result<Vec<PathBuf>, Failure> {
    let all =
        fs::read_dir(backup.join("ledger"))?.chain(fs::read_dir(backup.join("spare/ledger"))?);
    all.map(|entry| Ok(entry?.path())).collect()
}

/// The app recognises the library's sentences about a gap, so this uses the real ones.
#[test]
fn after_a_restore_with_a_gap_links_and_phones_wait_for_a_person() -> Result<(), Failure> {
    let home = library_of(2);
    let disk = other_disk();
    home.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &disk.path().to_string_lossy(),
    ]);
    let node = home.serve();
    home.json(["tokens", "add", "Frame", "--scope", "read"]);
    let session = UiSession::at_a_new_window(Preferences::default())?;
    let page = &session.page;
    until_backed_up(page, &home, 2)?;
    home.json(["verify", "--backup"]);
    let before = segments(disk.path())?;
    let photo = home.folder("later.jpg");
    fs::write(&photo, pictures::small(&mut Prng::new(1)))?;
    home.json(["import".as_ref(), photo.as_os_str()]);
    until_backed_up(page, &home, 3)?;
    node.kill();
    for lost in segments(disk.path())?
        .iter()
        .filter(|file| !before.contains(file))
    {
        fs::remove_file(lost)?;
    }

    let key = fs::read_to_string(home.recovery_key())?;
    restore(page, disk.path(), &key, "restore-family")?;
    until_said(
        page,
        "restored-left-out",
        "1 photo came back without its name",
    )?;
    until_said(page, "restored-left-out", "Links and phones are off")?;
    look(&session, "gap")?;
    click(page, "restored-open")?;
    until_said(page, "ledger-line", "Links and phones are off")?;
    click(page, "ledger-line")?;
    page.wait(&named("bucket-card"))?;
    look(&session, "paused")?;
    click(page, "access-resume")?;
    until_gone(page, "access-paused")?;
    until_said(page, "ledger-line", "safe and backed up")
}

#[test]
fn a_check_says_when_the_backup_was_last_seen_and_what_to_do_with_an_empty_file()
-> Result<(), Failure> {
    let home = library_of(2);
    let disk = other_disk();
    let backup = disk.path().join("E/backup");
    let card = home.folder("photos");
    fs::create_dir_all(&backup)?;
    fs::write(card.join("IMG_0007.JPG"), "")?;
    home.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &backup.to_string_lossy(),
    ]);
    let session = UiSession::at(Kind::Window, home, Preferences::default())?;
    let page = &session.page;
    until_said(page, "ledger-line", "safe and backed up")?;
    fs::rename(disk.path().join("E"), disk.path().join("drawer"))?;
    click(page, "import-button")?;
    click(page, "menu-check")?;
    page.wait(&named("check-choose"))?;
    session.drop_files(&[card])?;
    until_said(page, "check-verdict", "that could be read are safe")?;
    until_said(page, "check-absent", "last saw the backup disk on")?;
    until_said(page, "check-rejected-item", "get it again from its camera")?;
    look(&session, "check")
}
