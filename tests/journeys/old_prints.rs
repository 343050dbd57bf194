//! Scans of old prints arrive in a ZIP file, get a title, and have their colours restored.

use harness::desktop::{ENTER, Failure};
use harness::library::Household;
use harness::pictures::zip;
use harness::session::{Kind, Preferences, UiSession};
use image::{Rgb, RgbImage};

use crate::editing::open_editor;
use crate::in_window_and_browser;
use crate::looks::look_at_all_sizes;
use crate::steps::{TILES, click, named, until_attribute, until_drawn, until_gone};

in_window_and_browser! {
    differs: a_faded_print_from_a_zip_file_is_named_and_restored;
}

fn a_faded_print_from_a_zip_file_is_named_and_restored(kind: Kind) -> Result<(), Failure> {
    let household = Household::found();
    let folder = household.folder("Scans");
    std::fs::create_dir(&folder)?;
    let faded =
        |x: u32, y: u32| Rgb([130 + x / 4, 70 + y / 3, 140 - y / 3].map(|value| value as u8));
    RgbImage::from_fn(360, 240, faded)
        .save(folder.join("box_0001.jpg"))
        .map_err(std::io::Error::other)?;
    RgbImage::from_pixel(360, 240, Rgb([235, 225, 200]))
        .save(folder.join("box_0001_b.jpg"))
        .map_err(std::io::Error::other)?;
    let session = UiSession::at(
        kind,
        household,
        Preferences {
            german: false,
            dark: kind == Kind::Browser,
        },
    )?;
    let page = &session.page;
    page.wait(&named("empty-library"))?;
    let archive = zip(&folder);
    if kind == Kind::Window {
        session.drop_files(&[archive])?;
    } else {
        // WebDriver can fill in a file input only if it is part of the page.
        page.eval("HTMLInputElement.prototype.click = function () { this.hidden = true; document.body.append(this); }")?;
        click(page, "choose-files")?;
        page.type_into(&page.wait("input[type=file]")?, &archive.to_string_lossy())?;
    }
    page.wait(&named("import-receipt"))?;
    until_drawn(page)?;
    session.picture("zip-imported")?;
    click(page, "import-close")?;
    page.until("one tile", || {
        Ok((page.all(TILES)?.len() == 1).then_some(()))
    })?;
    let id = page.attribute(&page.wait(TILES)?, "data-photo-id")?;
    page.click(&page.wait(TILES)?)?;
    page.wait(&named("viewer-edit"))?;
    if page.all(&named("info-panel"))?.is_empty() {
        page.press(&["i"])?;
    }
    page.type_into(&page.wait(&named("title-input"))?, "Golden wedding")?;
    page.press(&[ENTER])?;
    until_attribute(page, &named("title-state"), "data-state", "saved")?;
    page.wait("[data-testid=other-files] img[alt='box_0001_b.jpg']")?;
    session.picture("title")?;

    open_editor(page)?;
    click(page, "edit-restore")?;
    page.wait("[data-testid=edit-restore][aria-pressed=true]")?;
    page.eval(
        "const slider = document.querySelector('[data-testid=edit-warmth]');
        slider.value = 30;
        slider.dispatchEvent(new Event('input', { bubbles: true }));",
    )?;
    page.wait("[data-testid=editor-picture][src*='_100_0_0_30_']")?;
    session.picture("restored")?;
    click(page, "edit-save")?;
    until_gone(page, "editor")?;
    if kind == Kind::Browser {
        look_at_all_sizes(page, "title-dark")?;
    }
    let photo = session.household.json(["show", &id]);
    assert_eq!(photo["title"], "Golden wedding");
    assert_eq!(photo["adjustments"]["warmth"], 30);
    assert!(photo["adjustments"]["channels"]["red"]["black"].as_u64() > Some(100));
    Ok(())
}
