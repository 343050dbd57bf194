//! What goes wrong: the page says what and why, and goes on by itself where it can.

use std::fs;

use harness::desktop::{ENTER, ESCAPE, Failure, Page};
use harness::disk::Slow;
use harness::library::{Household, eventually};
use harness::session::{Kind, Preferences, UiSession};

use crate::in_window_and_browser;
use crate::steps::{TILES, click, ids, library_of, named, said, until_attribute, until_drawn};

/// Bytes a second that a disk gives that is about to die: a small preview takes half a second.
const SLOW: u32 = 25_000;

in_window_and_browser! {
    same: the_ui_waits_for_an_original_that_no_reachable_device_has,
        a_photo_that_vanished_is_reported,
        the_ui_works_on_a_slow_disk;
}

fn the_ui_waits_for_an_original_that_no_reachable_device_has(kind: Kind) -> Result<(), Failure> {
    let [(here, one), (laptop, other)] = Household::two();
    here.json(["household", "--placement", "Here=on-demand", "--yes"]);
    let folder = laptop.large_sample("photos", 3);
    laptop.json(["import".as_ref(), folder.as_os_str()]);
    let photos = ids(&laptop);
    let client = one.client();
    eventually("every preview is here", || {
        let preview = |id| client.get(&format!("/api/v1/photos/{id}/thumbnail?size=1080"));
        photos
            .iter()
            .all(|id| preview(id).status == 200)
            .then_some(())
    });
    one.kill();
    other.kill();
    let session = UiSession::at(kind, here, Preferences::default())?;
    let page = &session.page;
    assert!(
        !session.household.blob(&photos[0]).exists(),
        "kept on demand"
    );
    open(page, &photos[0])?;
    page.wait("[data-testid=viewer-image][data-loaded=true]")?;
    page.wait(&named("original-failed"))?;
    let reason = said(page, &named("original-failed"))?;
    assert!(reason.contains("Laptop"), "names who has it: {reason}");
    session.picture("original-away")?;
    // It comes by itself as soon as that device does.
    let _back = laptop.serve();
    page.until("the original has come", || {
        let failed = page.all(&named("original-failed"))?;
        Ok((failed.is_empty() && session.household.blob(&photos[0]).exists()).then_some(()))
    })
}

fn a_photo_that_vanished_is_reported(kind: Kind) -> Result<(), Failure> {
    let session = UiSession::at(kind, library_of(3), Preferences::default())?;
    let page = &session.page;
    until_drawn(page)?;
    let photos = ids(&session.household);
    // Its file is gone, from under the library.
    fs::remove_file(session.household.blob(&photos[0]))?;
    open(page, &photos[0])?;
    page.wait("[data-testid=viewer-image][data-loaded=true]")?;
    page.wait(&named("original-failed"))?;
    session.picture("original-missing")?;
    click(page, "viewer-close")?;
    // Somebody deletes it for good while it is looked at.
    open(page, &photos[1])?;
    page.wait("[data-testid=viewer-image][data-loaded=true]")?;
    let told = |args: &[&str]| session.household.run(args).succeeded();
    told(&["edit", &photos[1], "--trash", "on"]);
    page.wait(&named("viewer-restore"))?;
    told(&["purge", &photos[1], "--yes", "--last-copy", &photos[1]]);
    page.until("it is told what happened to it", || {
        let body = said(page, &named("viewer"))?;
        Ok(body.contains("deleted on all devices").then_some(()))
    })?;
    session.picture("deleted-while-open")?;
    click(page, "viewer-close")?;
    page.until("two are left", || {
        Ok((page.all(TILES)?.len() == 2).then_some(()))
    })
}

fn the_ui_works_on_a_slow_disk(kind: Kind) -> Result<(), Failure> {
    let household = library_of(6);
    let mut slow = Vec::new();
    for folder in ["thumbs", "blobs"] {
        match Slow::reading(&household.root().join(folder), SLOW) {
            Some(one) => slow.push(one),
            None => return Ok(()),
        }
    }
    let session = UiSession::at(kind, household, Preferences::default())?;
    let page = &session.page;
    let drawn = format!("{TILES} img[data-loaded=true]");
    page.wait(TILES)?;
    session.picture("slow-disk")?;
    // The page is nobody's to wait for, once it is open.
    page.wait("[data-testid=app][data-phase=ready]")?;
    page.until("the window that has just opened has the keyboard", || {
        Ok((page.eval("return document.hasFocus()")? == true).then_some(()))
    })?;
    page.press(&["?"])?;
    page.wait(&named("keys"))?;
    page.press(&[ESCAPE])?;
    page.until("all are drawn", || {
        Ok((page.all(&drawn)?.len() == 6).then_some(()))
    })?;
    open(page, &ids(&session.household)[0])?;
    page.wait("[data-testid=viewer-image][data-loaded=true]")?;
    for trouble in ["original-failed", "offline-banner", "viewer-gone"] {
        assert!(page.all(&named(trouble))?.is_empty(), "{trouble}");
    }
    drop(slow);
    Ok(())
}

#[test]
fn a_backend_that_restarts_is_waited_for_and_nothing_is_lost() -> Result<(), Failure> {
    let mut session = UiSession::at(Kind::Browser, library_of(6), Preferences::default())?;
    until_drawn(&session.page)?;
    let photos = ids(&session.household);
    open(&session.page, &photos[0])?;
    click(&session.page, "viewer-info")?;
    let caption = session.page.wait(&named("caption-input"))?;
    session.without_backend(|page| {
        page.wait(&named("offline-banner"))?;
        page.type_into(&caption, &format!("By the lake{ENTER}"))?;
        page.picture("backend-gone-browser")
    })?;
    let page = &session.page;
    page.until("it answers again", || {
        Ok(page.all(&named("offline-banner"))?.is_empty().then_some(()))
    })?;
    // What was typed meanwhile is sent.
    until_attribute(page, &named("caption-state"), "data-state", "saved")?;
    let shown = session.household.json(["show", &photos[0]]);
    assert_eq!(shown["caption"], "By the lake");
    click(page, "viewer-close")?;
    let more = session.household.sample("more", 8);
    session
        .household
        .json(["import".as_ref(), more.as_os_str()]);
    page.until("what comes later is seen", || {
        Ok((page.all(TILES)?.len() > photos.len()).then_some(()))
    })
}

fn open(page: &Page, id: &str) -> Result<(), Failure> {
    page.click(&page.wait(&format!("[data-photo-id='{id}']"))?)
}
