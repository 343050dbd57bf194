//! Two PCs, of which one is off: photos become safe without it, and it is removed when it is gone for good.

use std::ffi::OsString;
use std::fs;

use harness::desktop::Failure;
use harness::disk::other_disk;
use harness::library::{Household, eventually};
use harness::pictures;
use harness::prng::Prng;
use harness::session::{Kind, Preferences, UiSession};
use tempfile::TempDir;

use crate::backup::{fill, look};
use crate::in_window_and_browser;
use crate::steps::{click, named, open_page, until_attribute, until_found, until_gone, until_said};

in_window_and_browser! {
    same: the_status_line_leads_to_a_second_copy, late_changes_from_a_lost_pc_can_be_accepted;
}

/// Both vote, and both are off.
fn two_pcs(backup: Option<&TempDir>) -> [Household; 2] {
    let here = Household::found();
    let first = here.serve();
    if let Some(backup) = backup {
        here.json([
            "household",
            "--encrypt-bucket",
            "no",
            "--bucket",
            &backup.path().to_string_lossy(),
        ]);
    }
    let laptop = here.joined("Laptop");
    let second = laptop.serve();
    eventually("both vote and agree", || {
        let [one, other] = [&here, &laptop].map(|pc| pc.ask_node("/api/v1/ledger"));
        (other["device"]["role"] == "voter" && one["tip"] == other["tip"]).then_some(())
    });
    first.terminate();
    second.terminate();
    [here, laptop]
}

fn import(pc: &Household, seed: u64) -> Result<(), Failure> {
    let file = pc.folder(&format!("{seed}.jpg"));
    fs::write(&file, pictures::small(&mut Prng::new(seed)))?;
    pc.json(["import".as_ref(), file.as_os_str()]);
    Ok(())
}

/// The PC is on until a new photo of it is in the backup.
fn take_turn(pc: &Household, seed: u64) -> Result<(), Failure> {
    let node = pc.serve();
    import(pc, seed)?;
    eventually("the backup has the photo", || {
        let bucket = &pc.ask_node("/api/v1/ledger")["bucket"];
        (bucket["waiting"] == 0 && bucket["changes_behind"] == 0).then_some(())
    });
    node.kill();
    Ok(())
}

fn the_status_line_leads_to_a_second_copy(kind: Kind) -> Result<(), Failure> {
    let [here, _laptop] = two_pcs(None);
    let disk = other_disk();
    let backup = disk.path().join("backup");
    let unplugged = disk.path().join("unplugged");
    fs::create_dir(&backup)?;
    import(&here, 1)?;
    import(&here, 2)?;
    let session = UiSession::at(kind, here, Preferences::default())?;
    let page = &session.page;
    until_said(page, "ledger-line", "Your photos are only on")?;
    click(page, "ledger-line")?;
    click(page, "risk-photos")?;
    until_attribute(page, &named("search-summary"), "data-total", "2")?;
    click(page, "ledger-line")?;
    page.wait(&named("household-settings"))?;
    look(&session, "one-copy")?;

    click(page, "risk-remedy")?;
    session.give_token_again()?;
    until_gone(page, "token-dialog")?;
    until_said(page, "location-again", "again")?;
    page.click(&page.wait("input[name=has-key]")?)?;
    fill(page, "bucket", &backup.to_string_lossy())?;
    click(page, "bucket-save")?;
    until_said(page, "bucket-after", "Backing up to")?;
    page.wait(&named("bucket-only-here"))?;
    click(page, "bucket-done")?;
    until_said(page, "ledger-line", "safe and backed up")?;
    until_said(page, "bucket-card", "Up to date")?;
    look(&session, "safe")?;

    fs::rename(&backup, &unplugged)?;
    import(&session.household, 3)?;
    until_said(page, "ledger-line", "1 photo is only on")?;
    until_said(page, "household-state", "when you connect the backup disk")?;
    until_said(page, "bucket-card", "Not connected")?;
    until_said(page, "bucket-ledger", "not backed up yet")?;
    look(&session, "unplugged")?;
    for name in ["photos", "albums", "tidy", "settings", "household"] {
        open_page(page, name)?;
        let warnings = page.all("[role=alert], [data-tone=warning], [data-tone=trouble]")?;
        assert!(warnings.is_empty(), "{name} has a warning");
    }
    fs::rename(&unplugged, &backup)?;
    until_attribute(page, &named("ledger-line"), "data-tone", "good")?;
    until_found(&session, "is:safe", 3)
}

fn late_changes_from_a_lost_pc_can_be_accepted(kind: Kind) -> Result<(), Failure> {
    let disk = other_disk();
    let [here, laptop] = two_pcs(Some(&disk));
    take_turn(&laptop, 1)?;
    let elsewhere = other_disk();
    let late = held_back(&disk, &elsewhere, || take_turn(&laptop, 2))?;
    let session = UiSession::at(
        kind,
        here,
        Preferences {
            german: kind == Kind::Browser,
            dark: false,
        },
    )?;
    let page = &session.page;
    click(page, "ledger-line")?;
    until_attribute(page, &named("photo-count"), "data-count", "1")?;
    until_attribute(page, &named("ledger-line"), "data-tone", "good")?;
    page.click(
        &page.wait(
            "[data-testid=device-card]:not([data-presence=here]) [data-testid=device-menu]",
        )?,
    )?;
    click(page, "device-remove")?;
    look(&session, "gone")?;
    click(page, "remove-device-go")?;
    until_gone(page, "remove-device")?;
    until_found(&session, "is:safe -is:pending", 1)?;

    for name in late {
        fs::rename(
            elsewhere.path().join(&name),
            disk.path().join("pending").join(&name),
        )?;
    }
    page.wait(&named("late-changes"))?;
    until_found(&session, "", 1)?;
    look(&session, "late")?;
    click(page, "late-accept")?;
    until_gone(page, "late-changes")?;
    until_found(&session, "is:safe", 2)
}

/// Moves the pending changes that `work` adds to the backup into `elsewhere`. Returns the names of their files.
fn held_back(
    backup: &TempDir,
    elsewhere: &TempDir,
    work: impl FnOnce() -> Result<(), Failure>,
) -> Result<Vec<OsString>, Failure> {
    let pending = backup.path().join("pending");
    let list = || -> std::io::Result<Vec<_>> {
        fs::read_dir(&pending)?
            .map(|entry| Ok(entry?.file_name()))
            .collect()
    };
    let before = list()?;
    work()?;
    let mut added = list()?;
    added.retain(|name| !before.contains(name));
    for name in &added {
        fs::rename(pending.join(name), elsewhere.path().join(name))?;
    }
    Ok(added)
}
