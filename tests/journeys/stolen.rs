//! A laptop is stolen. A parent removes it and saves a new recovery key and sets a new password.

use std::path::Path;

use harness::desktop::Failure;
use harness::disk::other_disk;
use harness::library::{Household, Ran, ran};
use harness::session::{Kind, Preferences, UiSession};
use serde_json::json;

use crate::backup::until_backed_up;
use crate::steps::{click, named, until_gone, until_said};

fn restore(pc: &Household, backup: &Path, key: &Path) -> Ran {
    ran(pc.command(["restore", "--key"]).args([key, backup]))
}

#[test]
fn a_stolen_laptop_is_removed_and_the_new_key_is_saved_first() -> Result<(), Failure> {
    let [(home, node), (laptop, stolen)] = Household::two();
    harness::library::eventually("the laptop can make a token", || {
        (laptop
            .run(["tokens", "add", "Frame", "--scope", "read"])
            .code
            == Some(0))
        .then_some(())
    });
    let password = json!({ "password": "the old password" });
    let _ = home
        .at_socket()
        .send("PUT", "/api/v1/household/password", &password)
        .is(204);
    let backup = other_disk();
    let mut set_up = home.command(["household", "--encrypt-bucket", "yes", "--bucket"]);
    ran(set_up.arg(backup.path())).succeeded();
    assert!(node.terminate().success());
    stolen.kill();
    let session = UiSession::at(Kind::Window, home, Preferences::default())?;
    let page = &session.page;
    let key = || session.household.json(["recovery-key"])["recovery_key"].clone();
    let old = key();
    let old_file = session.household.recovery_key();
    click(page, "ledger-line")?;
    // The cards move until the page knows the backup's state.
    page.wait("[data-testid=bucket-card][data-standing=well]")?;
    page.click(&page.wait("li:nth-child(2) [data-testid=device-menu]")?)?;
    click(page, "device-remove")?;
    click(page, "remove-stolen")?;
    session.picture("stolen-question")?;
    click(page, "remove-device-go")?;
    until_gone(page, "remove-device")?;
    until_said(page, "theft", "Frame")?;
    page.wait(&named("theft-password"))?;
    session.picture("stolen-steps")?;
    click(page, "theft-key")?;
    click(page, "key-show")?;
    let new = page.attribute(&page.wait(&named("recovery-key"))?, "data-key")?;
    page.wait("[data-testid=key-replace]:disabled")?;
    let name = "Kinfolio recovery key Test.txt";
    let new_file = session.save_file(&named("key-save"), "Save the recovery key", name)?;
    until_said(page, "key-saved", name)?;
    assert_eq!(key(), old);
    click(page, "key-kept")?;
    session.picture("stolen-new-key")?;
    click(page, "key-replace")?;
    until_gone(page, "key-dialog")?;
    assert!(key() == new && old != new);
    until_said(page, "ledger-line", "The password has to be replaced")?;
    click(page, "theft-password")?;
    for field in ["password-new", "password-repeated"] {
        page.type_into(&page.wait(&named(field))?, "the new password")?;
    }
    click(page, "password-go")?;
    until_gone(page, "theft-password")?;
    click(page, "theft-close")?;
    until_gone(page, "theft")?;

    let home = &session.household;
    ran(home.command(["import"]).arg(home.sample("photos", 1))).succeeded();
    until_backed_up(page, home, 1)?;
    let next_pc = Household::nowhere().on_another_machine();
    let refused = restore(&next_pc, backup.path(), &old_file).exited(1);
    assert!(refused.stderr.contains("was replaced"), "{refused:?}");
    restore(&next_pc, backup.path(), &new_file).succeeded();
    assert_eq!(next_pc.json(["verify", "--deep"])["originals"], 1);
    Ok(())
}
