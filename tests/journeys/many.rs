//! Changing many photos at once, and taking it back.

use harness::desktop::{CONTROL, DELETE, END, ENTER, Failure, SHIFT};
use harness::session::{Kind, Preferences, UiSession};

use crate::in_window_and_browser;
use crate::steps::{
    TILES, click, ids, library_of, named, open_page, until_attribute, until_drawn, until_found,
};

const PHOTOS: u32 = 200;

in_window_and_browser! {
    same: select_two_hundred_tag_undo_trash_restore;
}

fn select_two_hundred_tag_undo_trash_restore(kind: Kind) -> Result<(), Failure> {
    let session = UiSession::at(kind, library_of(PHOTOS), Preferences::default())?;
    let page = &session.page;
    until_drawn(page)?;
    session.picture("timeline")?;

    // From the newest to the oldest.
    click(page, "tile-tick")?;
    until_attribute(page, &named("bulk-count"), "data-count", "1")?;
    page.press(&[END])?;
    let all = ids(&session.household);
    let oldest = all.last().map_or("", String::as_str);
    let last = page.wait(&format!("[data-photo-id='{oldest}']"))?;
    page.click_with(SHIFT, &last)?;
    until_attribute(page, &named("bulk-count"), "data-count", "200")?;
    session.picture("selected")?;

    // One step for all of them, and one step back.
    page.press(&["t"])?;
    let input = page.wait(&named("ask-input"))?;
    page.type_into(&input, "holiday/greece")?;
    session.picture("tagging")?;
    page.press(&[ENTER])?;
    page.wait(&named("notice-action"))?;
    until_found(&session, "tag:holiday/greece", u64::from(PHOTOS))?;
    page.press(&[CONTROL, "z"])?;
    until_found(&session, "tag:holiday", 0)?;

    // Into the trash and out again.
    page.press(&[DELETE])?;
    until_found(&session, "is:trashed", u64::from(PHOTOS))?;
    page.wait(&named("empty-library"))?;
    open_page(page, "trash")?;
    page.wait(&format!("{} {TILES}", named("trash")))?;
    session.picture("trash")?;
    page.press(&[CONTROL, "a"])?;
    until_attribute(page, &named("bulk-count"), "data-count", "200")?;
    click(page, "bulk-restore")?;
    until_found(&session, "is:trashed", 0)?;
    open_page(page, "photos")?;
    until_attribute(page, &named("photo-count"), "data-count", "200").map(|_| ())
}
