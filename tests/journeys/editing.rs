//! Editing a photo, and putting an album in order.

use harness::desktop::{CONTROL, Failure, Page};
use harness::session::{Kind, Preferences, UiSession, touch_screen};
use serde_json::Value;

use crate::in_window_and_browser;
use crate::looks::look_at_all_sizes;
use crate::steps::{TILES, click, ids, library_of, named, open_page, until_drawn, until_gone};

in_window_and_browser! {
    differs: a_photo_is_edited_and_reset;
    same: an_album_is_put_in_order;
}

pub(crate) fn open_editor(page: &Page) -> Result<(), Failure> {
    click(page, "viewer-edit")?;
    page.wait("[data-testid=edit-save]:enabled")?;
    page.until("the picture", || {
        let script =
            "return document.querySelector('[data-testid=editor-picture]')?.naturalWidth > 0
            && document.querySelector('[data-testid=crop]').clientWidth > 100";
        Ok((page.eval(script)? == true && page.is_still()?).then_some(()))
    })
}

/// Waits until the adjustments of the only photo are as wanted.
fn until_adjusted(
    session: &UiSession,
    what: &str,
    wanted: impl Fn(&Value) -> bool,
) -> Result<(), Failure> {
    let path = format!("/api/v1/photos/{}", ids(&session.household)[0]);
    session.page.until(what, || {
        Ok(wanted(&session.household.ask_node(&path)["adjustments"]).then_some(()))
    })
}

fn is_cropped(adjustments: &Value) -> bool {
    adjustments["crop"][0].as_f64() > Some(0.1) && adjustments["crop"][2] == 1.0
}

fn a_photo_is_edited_and_reset(kind: Kind) -> Result<(), Failure> {
    let session = UiSession::at(kind, library_of(1), Preferences::default())?;
    let page = &session.page;
    until_drawn(page)?;
    page.click(&page.wait(TILES)?)?;
    open_editor(page)?;
    click(page, "edit-right")?;
    click(page, "edit-improve")?;
    page.wait("[data-testid=edit-improve][aria-pressed=true]")?;
    let corner = page.middle(&page.wait(&named("crop-top-left"))?)?;
    let middle = page.middle(&page.wait(&named("crop"))?)?;
    page.drag(&[corner, (corner.0 + 20.0, corner.1 + 20.0), middle])?;
    session.picture("editor")?;
    if kind == Kind::Browser {
        look_at_all_sizes(page, "editor-light")?;
    }
    click(page, "edit-save")?;
    let is_edited = |now: &Value| now["rotate"] == 90 && is_cropped(now) && now["tone"].is_object();
    until_adjusted(&session, "the edit", is_edited)?;
    until_gone(page, "editor")?;
    page.wait("[data-testid=viewer-image][data-loaded=true][src*='adjust=1_']")?;
    session.picture("edited")?;

    page.press(&[CONTROL, "z"])?;
    until_adjusted(&session, "the undo", |now| !now["tone"].is_object())?;
    page.press(&[CONTROL, "y"])?;
    until_adjusted(&session, "the redo", is_edited)?;
    open_editor(page)?;
    click(page, "edit-reset")?;
    click(page, "edit-save")?;
    until_adjusted(&session, "the reset", |now| {
        !now["tone"].is_object() && !now["crop"].is_array()
    })
}

#[test]
fn a_photo_is_cropped_by_touch() -> Result<(), Failure> {
    let session = UiSession::at(
        Kind::Browser,
        library_of(1),
        Preferences {
            german: true,
            dark: true,
        },
    )?;
    let page = &session.page;
    touch_screen(page, 390, 844)?;
    page.wait(&named("more-pages"))?;
    until_drawn(page)?;
    page.click(&page.wait(TILES)?)?;
    open_editor(page)?;
    let (x, y) = page.middle(&page.wait(&named("crop-top-left"))?)?;
    page.touch(&[&[(x, y), (x + 40.0, y + 30.0), (x + 90.0, y + 60.0)]])?;
    look_at_all_sizes(page, "editor-dark")?;
    click(page, "edit-save")?;
    until_adjusted(&session, "the crop", is_cropped)
}

fn an_album_is_put_in_order(kind: Kind) -> Result<(), Failure> {
    let household = library_of(3);
    household
        .run(["edit", "type:photo", "--add-album", "Lake"])
        .succeeded();
    let newest = ids(&household);
    let session = UiSession::at(kind, household, Preferences::default())?;
    let page = &session.page;
    let tiles = format!("{} {TILES}", named("label-photos"));
    let until_order = |order: [usize; 3]| {
        let script = format!(
            "return [...document.querySelectorAll({tiles:?})].map((tile) => tile.dataset.photoId)"
        );
        let wanted = serde_json::json!(order.map(|at| &newest[at]));
        page.until(&format!("the order {order:?}"), || {
            Ok((page.eval(&script)? == wanted).then_some(()))
        })
    };
    open_page(page, "albums")?;
    click(page, "album-cover")?;
    until_order([2, 1, 0])?;
    click(page, "album-order")?;
    click(page, "album-order-newest")?;
    until_order([0, 1, 2])?;
    page.click(&page.wait(&format!("{} {}", named("label-photos"), named("tile-tick")))?)?;
    click(page, "bulk-more")?;
    session.picture("album-order")?;
    click(page, "bulk-to-end")?;
    until_order([1, 2, 0])?;

    let last = page.middle(&page.all(&tiles)?[2])?;
    let first = page.middle(&page.all(&tiles)?[0])?;
    page.drag(&[last, (last.0 - 30.0, last.1), (first.0 - 40.0, first.1)])?;
    until_order([0, 1, 2])
}
