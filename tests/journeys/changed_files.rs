//! Another program crops a photo, and ransomware overwrites a folder.

use std::fs;
use std::path::{Path, PathBuf};

use harness::desktop::Failure;
use harness::library::{Household, ran};
use harness::pictures::encrypted;
use harness::session::{Kind, Preferences, UiSession};
use sha2::{Digest, Sha256};

use crate::in_window_and_browser;
use crate::looks::{faults, look_at_all_sizes};
use crate::steps::{TILES, click, named, open_page, until_drawn, until_gone, until_said};

in_window_and_browser! {
    differs: damaged_files_are_reported_and_the_good_ones_come_back;
    same: a_photo_is_cropped_elsewhere_and_goes_back_to_its_earlier_version;
}

/// A household with a folder of JPEG files, all in the album Summer.
fn with_folder(count: u32, way: &str) -> Result<(Household, PathBuf, Vec<PathBuf>), Failure> {
    let home = Household::found();
    let folder = home.folder("Pictures");
    fs::create_dir(&folder)?;
    let samples = walkdir::WalkDir::new(home.sample("sample", 3 * count)).sort_by_file_name();
    let samples = samples
        .into_iter()
        .flatten()
        .map(walkdir::DirEntry::into_path);
    let jpegs = samples.filter(|path| {
        path.extension()
            .is_some_and(|ending| ending.eq_ignore_ascii_case("jpg"))
    });
    let mut files = Vec::new();
    for (number, sample) in (1..=count).zip(jpegs) {
        files.push(folder.join(format!("IMG_{number:04}.jpg")));
        fs::copy(sample, &files[files.len() - 1])?;
    }
    save_part(&files[0], 4)?;
    ran(home.command(["import", way]).arg(&folder)).succeeded();
    home.json(["edit", "IMG", "--add-album", "Summer", "--yes"]);
    Ok((home, folder, files))
}

/// Saves some quarters of a picture's width over its file, with the capture time that a camera has given it.
///
/// The result is prepared elsewhere. A running app watches the file, and would import the picture without its capture
/// time if exiftool were slow to add that.
fn save_part(file: &Path, quarters: u32) -> Result<(), Failure> {
    let picture = image::open(file).map_err(std::io::Error::other)?;
    let part = picture.crop_imm(0, 0, picture.width() * quarters / 4, picture.height());
    let scratch = tempfile::tempdir()?;
    let prepared = scratch.path().join("part.jpg");
    part.save(&prepared).map_err(std::io::Error::other)?;
    let tags = [
        "-overwrite_original",
        "-Model=Acme",
        "-DateTimeOriginal=2019:07:12 10:20:31",
    ];
    ran(std::process::Command::new("exiftool")
        .args(tags)
        .arg(&prepared))
    .succeeded();
    fs::write(file, fs::read(prepared)?)?;
    Ok(())
}

fn id_of(file: &Path) -> Result<String, Failure> {
    Ok(hex::encode(Sha256::digest(fs::read(file)?)))
}

fn a_photo_is_cropped_elsewhere_and_goes_back_to_its_earlier_version(
    kind: Kind,
) -> Result<(), Failure> {
    let (home, folder, files) = with_folder(1, "--in-place")?;
    let session = UiSession::at(kind, home, Preferences::default())?;
    let (page, home) = (&session.page, &session.household);
    let first = id_of(&files[0])?;
    page.until("the temporary copy", || {
        let copies = walkdir::WalkDir::new(home.root().join("temporary-copies"));
        Ok(copies
            .into_iter()
            .flatten()
            .find(|entry| entry.path().to_string_lossy().contains(&first)))
    })?;
    save_part(&files[0], 3)?;
    let cropped = id_of(&files[0])?;
    ran(home.command(["import", "--in-place"]).arg(&folder)).succeeded();
    assert_eq!(home.json(["show", &first])["current_version"], *cropped);

    open_page(page, "albums")?;
    click(page, "album-card")?;
    page.wait(&format!("{TILES} img[data-loaded=true][src*='{cropped}']"))?;
    page.click(&page.wait(TILES)?)?;
    click(page, "viewer-info")?;
    until_said(page, "versions", "Edited elsewhere")?;
    // In a low window the tags cover the list.
    page.eval(
        "document.querySelector('[data-testid=versions]').scrollIntoView({ block: 'center' })",
    )?;
    session.picture("versions")?;
    page.click(&page.wait("[data-testid=version][aria-current=false]")?)?;
    page.wait(&named("version-use"))?;
    assert_eq!(faults(page)?, [""; 0]);
    session.picture("version")?;
    if kind == Kind::Browser {
        look_at_all_sizes(page, "version")?;
    }
    click(page, "version-use")?;
    page.wait(&format!(
        "[data-testid=viewer-image][data-loaded=true][src*='{first}']"
    ))?;
    page.until("the album has the earlier picture", || {
        Ok((home.json(["search", "album:Summer"])["photos"][0]["id"] == *first).then_some(()))
    })?;
    assert_eq!(
        id_of(&files[0])?,
        cropped,
        "the person's file stays as it is"
    );
    Ok(())
}

fn damaged_files_are_reported_and_the_good_ones_come_back(kind: Kind) -> Result<(), Failure> {
    let (home, folder, files) = with_folder(10, "--json")?;
    let preferences = Preferences {
        dark: kind == Kind::Window,
        german: false,
    };
    let session = UiSession::at(kind, home, preferences)?;
    let page = &session.page;
    until_drawn(page)?;
    let good = id_of(&files[0])?;
    for file in &files {
        fs::write(file, encrypted(&fs::read(file)?))?;
    }
    let _ = ran(session.household.command(["import"]).arg(&folder)).exited(3);
    until_said(page, "ledger-line", "are damaged")?;
    click(page, "ledger-line")?;
    until_said(page, "damaged-files", "Kinfolio still has the good files")?;
    session.picture("damage")?;
    if kind == Kind::Browser {
        look_at_all_sizes(page, "damage")?;
    } else {
        let out = session.household.folder("Good");
        fs::create_dir(&out)?;
        session.choose_folder(
            &named("damage-get-back"),
            "Choose a folder for the good files",
            &out,
        )?;
        page.wait(&named("export-close"))?;
        session.picture("damage-back")?;
        click(page, "export-close")?;
        assert_eq!(id_of(&out.join("Pictures/IMG_0001.jpg"))?, good);
    }
    click(page, "damage-dismiss")?;
    until_gone(page, "damaged-files")
}
