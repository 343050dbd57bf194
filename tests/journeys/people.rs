//! Faces get names, and the names find photos. The faces are those of the ORL set; the names are arbitrary.

use harness::desktop::{ENTER, Failure, Page};
use harness::library::Household;
use harness::session::{Kind, Preferences, UiSession, long_press, resize, touch_screen};
use harness::vision::{self, copy_faces, install_models, wait_for_job};
use image::{RgbImage, imageops};

use crate::in_window_and_browser;
use crate::looks::{faults, look_at_all_sizes};
use crate::steps::{click, named, open_page, until_attribute, until_found, until_gone, until_said};

const SHOW_FACES: &str = "label:has([data-testid=person-show-faces])";
const ANNA: &str = "[data-group='person:Anna']";
const BEN: &str = "[data-group='person:Ben']";

in_window_and_browser! {
    same: people_are_named_merged_and_found_together;
}

fn people_are_named_merged_and_found_together(kind: Kind) -> Result<(), Failure> {
    let session = with_faces(kind, Preferences::default())?;
    let page = &session.page;
    page.wait(&card_of(5))?;
    until_faces_drawn(page)?;
    session.picture("people-unnamed")?;

    // Split off two faces, so that there is something to merge.
    click_in(page, &card_of(8), "a")?;
    page.wait(&named("face"))?;
    for tick in page.all(&named("face-tick"))?.iter().take(2) {
        page.click(tick)?;
    }
    click(page, "person-move")?;
    click(page, "move-split")?;
    until_said(page, "person-note", "6 photos")?;
    click(page, "person-back")?;

    give_name(page, &card_of(6), "Anna")?;
    page.wait(ANNA)?;
    give_name(page, &card_of(5), "Ben")?;
    page.wait(BEN)?;
    select(page, &[&card_of(2), ANNA])?;
    session.picture("people-selected")?;
    click(page, "people-merge")?;
    until_attribute(page, ANNA, "data-photos", "8")?;
    until_found(&session, "person:Anna", 8)?;

    let alone = session.household.json(["search", "\"p1n1.jpg\""]);
    let alone = format!("[data-photo={}]", alone["photos"][0]["id"]);
    click_in(page, ANNA, "a")?;
    select(page, &[&alone])?;
    until_faces_drawn(page)?;
    session.picture("person-selected")?;
    click(page, "person-reject")?;
    until_said(page, "person-note", "7 photos")?;
    until_found(&session, "person:Anna", 7)?;

    click(page, "person-back")?;
    select(page, &[ANNA, BEN])?;
    click(page, "people-together")?;
    until_attribute(page, &named("search-summary"), "data-total", "1")?;
    click(page, "photo-tile")?;
    click(page, "viewer-info")?;
    for name in ["Anna", "Ben"] {
        until_attribute(page, &named("info-face"), "data-person", name)?;
    }
    until_faces_drawn(page)?;
    session.picture("people-together")
}

/// One named face makes suggestions of the others. By day in English, by night in German.
#[test]
fn suggestions_are_confirmed_at_every_size() -> Result<(), Failure> {
    for dark in harness::combined([false, true], true) {
        let session = with_faces(Kind::Browser, Preferences { german: dark, dark })?;
        let page = &session.page;
        let light = if dark { "dark" } else { "light" };
        resize(page, 1440, 900)?;
        click_in(page, &card_of(8), "a")?;
        click(page, "face-open")?;
        click(page, "viewer-info")?;
        give_name(page, &named("info-face"), "Anna")?;
        until_attribute(page, &named("info-face"), "data-person", "Anna")?;
        until_faces_drawn(page)?;
        assert_eq!(faults(page)?, [""; 0], "viewer, {light}");
        page.picture(&format!("faces-in-viewer-{light}"))?;
        click(page, "viewer-close")?;

        // The page behind the photo has followed its faces to the name.
        page.wait("[data-testid=person-whole] img")?;
        look_at_all_sizes(page, &format!("person-photos-{light}"))?;
        page.click(&page.wait(SHOW_FACES)?)?;
        page.wait(&named("person-suggested"))?;
        until_faces_drawn(page)?;
        look_at_all_sizes(page, &format!("person-{light}"))?;
        click(page, "person-back")?;
        page.wait(ANNA)?;
        until_faces_drawn(page)?;
        look_at_all_sizes(page, &format!("people-{light}"))?;

        click_in(page, ANNA, "a")?;
        page.click(&page.wait(SHOW_FACES)?)?;
        click(page, "person-confirm-all")?;
        until_gone(page, "person-suggested")?;
        until_said(page, "person-note", "8 ")?;
    }
    Ok(())
}

#[test]
fn a_long_press_begins_a_selection_of_faces() -> Result<(), Failure> {
    let session = with_faces(Kind::Browser, Preferences::default())?;
    let page = &session.page;
    touch_screen(page, 390, 844)?;
    page.wait(&named("more-pages"))?;
    until_faces_drawn(page)?;
    page.picture("people-touch")?;
    let ticks = "return [...document.querySelectorAll('[data-testid=face-tick]')]
        .filter((tick) => getComputedStyle(tick).visibility === 'visible').length";
    assert_eq!(page.eval(ticks)?, 0);
    let face = |photos| page.middle(&page.wait(&format!("{} .face", card_of(photos)))?);
    long_press(page, face(8)?, || {
        until_said(page, "face-selection", "1").map(drop)
    })?;
    assert_eq!(page.eval(ticks)?, 2);
    page.touch(&[&[face(5)?]])?;
    until_said(page, "face-selection", "2")?;
    page.picture("people-touch-selected")
}

/// The People page of a library with seven photos of one person, four of another, and one of both.
fn with_faces(kind: Kind, preferences: Preferences) -> Result<UiSession, Failure> {
    let household = Household::found();
    let folder = household.folder("photos");
    std::fs::create_dir_all(&folder)?;
    copy_faces(&folder, 1, 7);
    copy_faces(&folder, 2, 4);
    let [left, right] = [1, 2].map(|person| {
        let picture = image::open(vision::face(person, 8));
        picture.expect("a picture").to_rgb8()
    });
    let mut both = RgbImage::new(left.width() * 2, left.height());
    imageops::replace(&mut both, &left, 0, 0);
    imageops::replace(&mut both, &right, left.width().into(), 0);
    both.save(folder.join("both.jpg")).expect("a file");
    household.json(["import".as_ref(), folder.as_os_str()]);
    install_models(&household, &["faces"]);

    let session = UiSession::at(kind, household, preferences)?;
    open_page(&session.page, "people")?;
    wait_for_job(&session.household.at_socket(), "faces", 12);
    session.page.wait(&card_of(8))?;
    until_gone(&session.page, "people-status")?;
    Ok(session)
}

/// The card of the group without a name that has this many photos.
fn card_of(photos: u32) -> String {
    format!("{} [data-photos='{photos}']", named("people-unnamed"))
}

fn click_in(page: &Page, parent: &str, selector: &str) -> Result<(), Failure> {
    page.click(&page.wait(&format!("{parent} {selector}"))?)
}

fn select(page: &Page, parents: &[&str]) -> Result<(), Failure> {
    for parent in parents {
        click_in(page, parent, &named("face-tick"))?;
    }
    Ok(())
}

fn give_name(page: &Page, parent: &str, name: &str) -> Result<(), Failure> {
    click_in(page, parent, &named("face-add-name"))?;
    page.type_into(&page.wait(&named("face-name"))?, &format!("{name}{ENTER}"))
}

/// Waits for the faces in the viewer if it is open, and else for those of the page.
fn until_faces_drawn(page: &Page) -> Result<(), Failure> {
    page.until("the pictures of the faces", || {
        let drawn = page.eval(
            "const top = document.querySelector('[data-testid=viewer]') ?? document;
            top.querySelector('[data-testid=info-face]')?.scrollIntoView({ block: 'center' });
            const faces = [...top.querySelectorAll('.face')];
            return faces.length > 0 && faces.every((face) => face.querySelector('img')?.naturalWidth > 0)",
        )?;
        Ok((drawn == true).then_some(()))
    })
}
