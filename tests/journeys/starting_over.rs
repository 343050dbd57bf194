//! Somebody has created a household where they meant to restore or to join.

use std::fs;
use std::path::PathBuf;

use harness::desktop::Failure;
use harness::disk::other_disk;
use harness::library::{Household, kinfolio, ran};
use harness::session::{Kind, Preferences, UiSession};

use crate::backup::{look_as, restore, until_backed_up};
use crate::folders::contents;
use crate::steps::{click, library_of, named, open_fold, open_page, said, until_drawn, until_said};

/// The libraries that were set aside beside that of a PC.
fn set_aside(pc: &Household) -> Result<Vec<PathBuf>, Failure> {
    let beside = fs::read_dir(pc.root().join(".."))?.flatten();
    let paths = beside.map(|entry| entry.path());
    Ok(paths
        .filter(|path| path.to_string_lossy().contains("-until-"))
        .collect())
}

#[test]
fn a_dropped_backup_leads_to_starting_over_and_restoring_it() -> Result<(), Failure> {
    let lost = library_of(2);
    let disk = other_disk();
    let backup = disk.path().join("Kinfolio Backup");
    fs::create_dir(&backup)?;
    let mut set_up = lost.command(["household", "--encrypt-bucket", "yes", "--bucket"]);
    ran(set_up.arg(&backup)).succeeded();
    let node = lost.serve();
    let session = UiSession::at(Kind::Window, library_of(1), Preferences::default())?;
    let page = &session.page;
    until_backed_up(page, &lost, 2)?;
    node.kill();
    let before = contents(&backup)?;

    session.drop_files(std::slice::from_ref(&backup))?;
    until_said(page, "backup-dropped", "This is a backup of Kinfolio")?;
    look_as(&session, "over-dropped")?;
    click(page, "backup-dropped-start-over")?;
    until_said(page, "start-over-dialog", "1 photo is only on this PC")?;
    look_as(&session, "over-dialog")?;
    click(page, "start-over-dialog-go")?;
    until_said(page, "first-set-aside", "-until-")?;
    look_as(&session, "over-first-start")?;
    assert_eq!(contents(&backup)?, before);

    let key = fs::read_to_string(lost.recovery_key())?;
    restore(page, &backup, &key, "restore-family")?;
    click(page, "restored-open")?;
    until_said(page, "photo-count", "2 photos")?;
    let [old] = &set_aside(&session.household)?[..] else {
        panic!("not one library was set aside");
    };
    let verified = ran(kinfolio()
        .args(["verify", "--deep", "--json", "--data"])
        .arg(old));
    assert_eq!(verified.succeeded().json()["originals"], 1);
    Ok(())
}

#[test]
fn starting_over_touches_neither_the_backup_nor_the_familys_folder() -> Result<(), Failure> {
    let pc = Household::found();
    let folder = pc.sample("photos", 2);
    let disk = other_disk();
    ran(pc
        .command(["household", "--encrypt-bucket", "no", "--bucket"])
        .arg(disk.path()))
    .succeeded();
    ran(pc
        .command(["import", "--in-place", "--follow"])
        .arg(&folder))
    .succeeded();
    // This one would be renamed together with the library.
    let inside = pc.root().join("Mine/photo.png");
    harness::pictures::put(
        &inside,
        &harness::pictures::small(&mut harness::prng::Prng::new(1)),
    );
    ran(pc.command(["import", "--in-place"]).arg(&inside)).succeeded();
    let session = UiSession::at(Kind::Window, pc, Preferences::default())?;
    let (page, pc) = (&session.page, &session.household);
    until_backed_up(page, pc, 3)?;
    let originals = disk.path().join("originals");
    let before = (contents(&folder)?, contents(&originals)?);

    open_page(page, "settings")?;
    open_fold(page, "settings-advanced")?;
    page.eval("document.querySelector('[data-testid=start-over-open]').scrollIntoView({ block: 'center' })")?;
    look_as(&session, "over-settings")?;
    click(page, "start-over-open")?;
    click(page, "start-over-dialog-go")?;
    until_said(page, "start-over-dialog", "Move them to another folder")?;
    look_as(&session, "over-refused")?;
    assert!(inside.exists() && set_aside(pc)?.is_empty());
    assert!(said(page, &named("start-over-dialog"))?.contains("recovery key"));

    fs::rename(&inside, folder.with_file_name("photo.png"))?;
    click(page, "start-over-dialog-go")?;
    page.type_into(&page.wait("input[name=household]")?, "Another")?;
    page.click(&page.wait("[data-testid=first-start] button[type=submit]")?)?;
    page.wait(&named("empty-library"))?;
    assert_eq!(pc.json(["household"])["bucket"], serde_json::Value::Null);
    assert_eq!((contents(&folder)?, contents(&originals)?), before);
    ran(pc.command(["import"]).arg(&folder)).succeeded();
    until_drawn(page)
}
