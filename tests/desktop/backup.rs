//! The household's backup in the app: set up there and in force elsewhere, and everything back from
//! it on a machine that has nothing.

use std::path::Path;

use harness::desktop::{App, Desktop, Failure, Page, run};
use harness::disk::{Slow, other_disk};
use harness::library::{Household, Node, eventually};
use harness::session::{Kind, Preferences, UiSession};
use serde_json::Value;

const PHOTOS: u32 = 6;

/// Bytes that a slow backup gives in a second.
const SLOW: u32 = 200;

#[test]
fn settings_changed_in_the_app_apply_on_the_other_device() -> Result<(), Failure> {
    let first = Household::found();
    let one = first.serve();
    let desktop = Desktop::start()?;
    let app = joined(&desktop, &first)?;
    let page = &app.page;
    let folder = first.sample("photos", PHOTOS);
    first.json(["import".as_ref(), folder.as_os_str()]);
    let place = first.folder("bucket");
    std::fs::create_dir(&place)?;
    let address = format!("file://{}", place.display());

    page.click(&page.wait("[data-testid=ledger-line]")?)?;
    page.click(&page.wait("[data-testid=change-bucket]")?)?;
    let field = page.wait("[data-testid=bucket-dialog] input[name=bucket]")?;
    page.type_into(&field, "s3:/nothing")?;
    page.wait("[data-testid=bucket-save]:disabled")?;
    page.picture("settings-0-recovery-key-first")?;
    page.click(&page.wait("[data-testid=bucket-dialog] input[name=has-key]")?)?;
    page.click(&page.wait("[data-testid=bucket-save]")?)?;
    page.wait("[data-testid=bucket-fault]")?;
    page.picture("settings-1-no-address")?;
    page.clear(&field)?;
    page.type_into(&field, &place.to_string_lossy())?;
    // This warning moves the button.
    page.wait("[data-testid=location-same-disk]")?;
    page.click(&page.wait("[data-testid=bucket-save]")?)?;
    page.wait("[data-testid=bucket-after]:not([data-standing=looking])")?;
    page.picture("settings-2-bucket-in-use")?;
    page.click(&page.wait("[data-testid=bucket-done]")?)?;
    page.eval(
        "const select = document.querySelector('[data-testid=scrub-every]');
         select.value = '7d';
         select.dispatchEvent(new Event('change', { bubbles: true }));",
    )?;

    eventually("it is in force on the other device", || {
        let agreed = first.json(["household"]);
        let same = agreed["bucket"] == address.as_str() && agreed["bucket_encrypted"] == true;
        (same && agreed["scrub_every"] == "7d").then_some(())
    });
    all_is_there(&one);
    assert!(place.join("encrypted").exists(), "by default");
    page.click(&page.wait("[data-testid=bucket-details]")?)?;
    page.until("the card says that all is there", || {
        let card = page.wait("[data-testid=bucket-card]")?;
        let originals = page.wait("[data-testid=bucket-originals]")?;
        let stands = page.attribute(&card, "data-standing")?;
        let all = page.text(&originals)?.trim() == PHOTOS.to_string();
        Ok((all && stands == "well").then_some(()))
    })?;
    page.until("both devices hold all", || {
        let counts = page.eval(
            "return [...document.querySelectorAll('[data-testid=device-originals]')].map(e => e.dataset.count)",
        )?;
        let counts: Vec<String> = serde_json::from_value(counts).unwrap_or_default();
        let all = counts.iter().all(|count| *count == PHOTOS.to_string());
        Ok((counts.len() == 2 && all).then_some(()))
    })?;
    page.picture("settings-3-cards")?;
    page.eval("document.querySelector('[data-testid=household-settings]').scrollIntoView()")?;
    page.picture("settings-4-settings")?;

    page.click(&page.wait("[data-testid=show-key]")?)?;
    page.wait("[data-testid=key-show]")?;
    page.picture("settings-5-what-the-key-is")?;
    page.click(&page.wait("[data-testid=key-show]")?)?;
    let shown = page.wait("[data-testid=recovery-key]")?;
    page.picture("settings-6-key")?;
    let key = first.run(["recovery-key"]).succeeded().stdout;
    assert_eq!(page.attribute(&shown, "data-key")?, key.trim());
    page.click(&page.wait("[data-testid=key-save]")?)?;
    desktop.accept_dialog("Save the recovery key")?;
    let saved = page.wait("[data-testid=key-saved]")?;
    page.picture("settings-7-key-saved")?;
    let said = page.text(&saved)?;
    let from = said.find('/').expect("a path");
    let end = said.find(".txt").expect("a file of text") + ".txt".len();
    assert_eq!(std::fs::read_to_string(&said[from..end])?, key);
    Ok(())
}

#[test]
fn the_app_restores_everything_from_the_bucket() -> Result<(), Failure> {
    let home = Household::found();
    let place = home.folder("bucket");
    std::fs::create_dir(&place)?;
    let address = format!("file://{}", place.display());
    let node = home.serve_with([("KINFOLIO_BUCKET_URL".to_owned(), address.clone())]);
    let folder = home.sample("photos", PHOTOS);
    home.json(["import".as_ref(), folder.as_os_str()]);
    home.json(["edit", "-is:trashed", "--add-tag", "kept"]);
    all_is_there(&node);
    let tip = home.json(["status"])["tip"].clone();
    let key = home.run(["recovery-key"]).succeeded().stdout;
    let other = Household::found();
    let other_key = other.run(["recovery-key"]).succeeded().stdout;
    node.kill();

    let desktop = Desktop::start()?;
    let library = desktop.folder("library");
    let app = desktop.open(&library)?;
    let page = &app.page;
    page.wait("[data-testid=first-start]")?;
    page.click(&page.wait("[data-testid=door-restore]")?)?;
    fill(page, "input[name=bucket]", &format!("{address}x"))?;
    fill(page, "textarea[name=key]", other_key.trim())?;
    click(page, "restore-family")?;
    page.picture("restore-1-asked")?;
    let says = |words: &str| {
        page.click(&page.wait("[data-testid=first-start] button[type=submit]")?)?;
        page.until(words, || {
            let said = page.all("[data-testid=restore-fault]")?;
            let said = said.iter().map(|one| page.text(one));
            let said = said.collect::<Result<Vec<_>, _>>()?;
            Ok(said.iter().any(|one| one.contains(words)).then_some(()))
        })
    };
    says("This folder does not exist")?;
    page.picture("restore-2-no-bucket")?;
    fill(page, "input[name=bucket]", &address)?;
    says("key of another household")?;
    page.picture("restore-3-wrong-key")?;
    fill(page, "textarea[name=key]", key.trim())?;
    if let Some(_slow) = Slow::reading(&place, SLOW) {
        page.click(&page.wait("[data-testid=first-start] button[type=submit]")?)?;
        page.click(&page.wait("[data-testid=restore-stop]")?)?;
        page.until("it is cancelled", || {
            let said = page.all("[data-testid=restore-fault]")?;
            let said = said.first().map(|one| page.text(one)).transpose()?;
            Ok(said.filter(|said| said.contains("Nothing was restored; you can start again")))
        })?;
        page.picture("restore-3-cancelled")?;
    }

    page.click(&page.wait("[data-testid=first-start] button[type=submit]")?)?;
    page.wait("[data-testid=restored]")?;
    page.picture("restore-4-restored")?;
    assert!(page.all("[data-testid=restored-left-out]")?.is_empty());
    page.click(&page.wait("[data-testid=restored-open]")?)?;
    until_all_are_drawn(page)?;
    page.picture("restore-5-back")?;
    let status = ask(&desktop, &library, &["status"])?;
    assert_eq!(status["tip"], tip);
    assert_eq!(
        ask(&desktop, &library, &["search", "tag:kept"])?["total"],
        PHOTOS
    );
    Ok(())
}

#[test]
fn a_dead_disk_is_replaced_and_the_tested_backup_restores_on_a_new_pc() -> Result<(), Failure> {
    let home = Household::found();
    let disks = other_disk();
    let drive = disks.path().join("E");
    let backup = drive.join("Kinfolio Backup");
    let address = backup.to_string_lossy();
    std::fs::create_dir_all(&backup)?;
    home.json(["household", "--bucket", &address, "--encrypt-bucket", "yes"]);
    let folder = home.sample("photos", PHOTOS);
    home.json(["import".as_ref(), folder.as_os_str()]);
    let key = home.run(["recovery-key"]).succeeded().stdout;
    let old = UiSession::at(Kind::Window, home, Preferences::default())?;
    let page = &old.page;
    click(page, "ledger-line")?;
    until_said(page, "ledger-line", "All photos are safe and backed up")?;

    // The disk dies, and a blank one gets its place.
    std::fs::rename(&drive, disks.path().join("dead"))?;
    std::fs::create_dir(&drive)?;
    until_said(page, "ledger-line", "Is this a new backup disk?")?;
    until_said(page, "disk-new", "Does it replace the old disk")?;
    page.picture("new-disk-1-asked")?;
    assert!(!backup.exists(), "nothing is stored before the answer");
    click(page, "disk-replace")?;
    page.wait("[data-testid=bucket-card][data-standing=well]")?;
    old.household
        .json(["edit", "-is:trashed", "--add-tag", "kept"]);
    until_said(page, "ledger-line", "All photos are safe and backed up")?;

    click(page, "bucket-details")?;
    click(page, "backup-test")?;
    until_said(page, "backup-test-result", "The backup works")?;
    until_said(page, "bucket-tested", "now")?;
    page.picture("new-disk-2-tested")?;
    drop(old);

    let new = UiSession::at_a_new_window(Preferences::default())?;
    let page = &new.page;
    click(page, "door-restore")?;
    fill(page, "input[name=bucket]", &address)?;
    fill(page, "textarea[name=key]", key.trim())?;
    click(page, "restore-family")?;
    page.click(&page.wait("[data-testid=first-start] button[type=submit]")?)?;
    until_said(page, "restored", "are all here")?;
    click(page, "restored-open")?;
    until_all_are_drawn(page)?;
    until_said(page, "ledger-line", "Restored from the backup")?;
    page.picture("new-disk-3-restored")?;
    assert_eq!(new.household.json(["search", "tag:kept"])["total"], PHOTOS);
    assert_eq!(
        new.household.json(["verify", "--deep"])["originals"],
        PHOTOS
    );
    Ok(())
}

fn click(page: &Page, testid: &str) -> Result<(), Failure> {
    page.click(&page.wait(&format!("[data-testid={testid}]"))?)
}

fn until_said(page: &Page, testid: &str, words: &str) -> Result<(), Failure> {
    let script = format!("return document.querySelector('[data-testid={testid}]')?.textContent");
    page.until(words, || {
        let said = page.eval(&script)?;
        Ok(said.as_str().filter(|said| said.contains(words)).map(drop))
    })
}

fn until_all_are_drawn(page: &Page) -> Result<(), Failure> {
    page.until("every photo is seen", || {
        let drawn = page.eval(
            "return [...document.querySelectorAll('[data-testid=timeline] [data-testid=photo-tile] img[data-loaded=true]')]
                .filter(image => image.complete && image.naturalWidth > 0).length",
        )?;
        Ok((drawn == PHOTOS).then_some(()))
    })
}

/// The app as a further device of the household, on its library.
fn joined(desktop: &Desktop, first: &Household) -> Result<App, Failure> {
    let library = desktop.folder("library");
    let invitation = first.run(["invite"]).succeeded().stdout;
    let join = ["join", invitation.trim(), "--device", "Study PC"];
    run(desktop
        .program("kinfolio")?
        .arg("--data")
        .arg(&library)
        .args(join))?;
    let app = desktop.open(&library)?;
    app.page.wait("[data-testid=ledger-line]")?;
    first.wait_until_all_vote(2);
    Ok(app)
}

/// Waits until the bucket holds every original and every block.
fn all_is_there(node: &Node) {
    eventually("the bucket holds all", || {
        let told = node.client().get("/api/v1/tasks").json()["bucket"].clone();
        let all = told["originals"] == PHOTOS && told["blocks_behind"] == 0;
        all.then_some(())
    });
}

fn fill(page: &Page, field: &str, text: &str) -> Result<(), Failure> {
    let field = page.wait(&format!("[data-testid=first-start] {field}"))?;
    page.clear(&field)?;
    page.type_into(&field, text)
}

fn ask(desktop: &Desktop, library: &Path, args: &[&str]) -> Result<Value, Failure> {
    let said = run(desktop
        .program("kinfolio")?
        .arg("--data")
        .arg(library)
        .args(args)
        .arg("--json"))?;
    Ok(serde_json::from_slice(&said).unwrap_or_default())
}
