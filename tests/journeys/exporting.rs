//! A parent copies the originals to a USB stick, for another program.

use std::fs;

use harness::desktop::{CONTROL, Failure};
use harness::disk::other_disk;
use harness::library::{Household, ran};
use harness::pictures::put;
use harness::scenes::{Outcome, shot};
use harness::session::{Kind, Preferences, UiSession};

use crate::backup::look_as;
use crate::folders::contents;
use crate::steps::{click, named, until_drawn, until_gone, until_said};

#[test]
fn originals_are_exported_by_month_with_their_tags_and_without_hidden_photos() -> Result<(), Failure>
{
    let home = Household::found();
    let folder = home.folder("Pictures");
    for (scene, name, time) in [
        (1, "lake.jpg", "2019:08:03 10:00:00"),
        (2, "letter.jpg", "2019:08:04 10:00:00"),
        (3, "snow.jpg", "2020:01:05 10:00:00"),
    ] {
        put(&folder.join(name), &shot(scene, 0, Outcome::Good, time));
    }
    ran(home.command(["import"]).arg(&folder)).succeeded();
    home.json(["edit", "lake.jpg", "--add-tag", "swimming"]);
    home.json(["edit", "letter.jpg", "--hide", "on"]);
    let session = UiSession::at(Kind::Window, home, Preferences::default())?;
    let page = &session.page;
    until_drawn(page)?;
    page.press(&[CONTROL, "a"])?;
    click(page, "bulk-share")?;
    click(page, "share-to-self")?;
    let list = session.save_file(
        &named("export-list"),
        "Save a list of the photos",
        "photos.csv",
    )?;
    until_said(page, "share-dialog", "The list is saved")?;
    let list = fs::read_to_string(list)?;
    let listed = ["lake.jpg", "letter.jpg", "snow.jpg"].map(|name| list.contains(name));
    assert_eq!(listed, [true, false, true], "{list}");

    page.click(&page.wait("input[name=filing][value=month]")?)?;
    click(page, "export-sidecars")?;
    look_as(&session, "export-form")?;
    let stick = other_disk();
    session.choose_folder(
        &named("ask-go"),
        "Choose a folder to export to",
        stick.path(),
    )?;
    until_said(page, "export-state", "2 files exported")?;
    look_as(&session, "export-done")?;
    click(page, "export-close")?;
    until_gone(page, "share-dialog")?;

    let written = contents(stick.path())?;
    let names: Vec<_> = written
        .iter()
        .map(|(path, _)| path.to_string_lossy())
        .collect();
    assert_eq!(
        names,
        [
            "2019/08/lake.jpg",
            "2019/08/lake.jpg.xmp",
            "2020/01/snow.jpg",
            "2020/01/snow.jpg.xmp"
        ]
    );
    assert_eq!(written[0].1, fs::read(folder.join("lake.jpg"))?);
    assert!(String::from_utf8_lossy(&written[1].1).contains("swimming"));
    assert_eq!(written[2].1, fs::read(folder.join("snow.jpg"))?);
    Ok(())
}
