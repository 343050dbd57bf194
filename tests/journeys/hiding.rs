//! Hiding and archiving photos, and getting them back.

use harness::desktop::Failure;
use harness::pictures::{put, small};
use harness::prng::Prng;
use harness::session::{Kind, Preferences, UiSession};
use serde_json::json;

use crate::looks::look_at_all_sizes;
use crate::steps::{
    TILES, click, library_of, named, open_page, until_drawn, until_found, until_gone, until_said,
};

crate::in_window_and_browser! {
    differs: a_hidden_photo_is_shown_only_with_the_password;
    same: photos_of_an_unclear_list_wait_for_one_decision;
}

const PASSWORD: &str = "blue lake 1965";

fn a_hidden_photo_is_shown_only_with_the_password(kind: Kind) -> Result<(), Failure> {
    let is_window = kind == Kind::Window;
    let session = UiSession::at(
        kind,
        library_of(3),
        Preferences {
            dark: is_window,
            ..Preferences::default()
        },
    )?;
    let page = &session.page;
    let home = &session.household;
    let look = |name: &str| {
        if is_window {
            session.picture(name)
        } else {
            look_at_all_sizes(page, name)
        }
    };
    let until_tiles = |count: usize| {
        page.until("the tiles", || {
            Ok((page.all(TILES)?.len() == count).then_some(()))
        })
    };
    let choose = |item: &str| {
        ["tile-tick", "bulk-more", item]
            .iter()
            .try_for_each(|name| click(page, name))
    };
    until_tiles(3)?;
    let _ = home
        .at_socket()
        .send(
            "PUT",
            "/api/v1/household/password",
            &json!({ "password": PASSWORD }),
        )
        .is(204);
    choose("to-archive")?;
    until_gone(page, "bulk-more")?;
    until_tiles(2)?;
    choose("hide")?;
    until_said(page, "hide-dialog", "not encryption")?;
    look("hide")?;
    click(page, "hide-go")?;
    until_gone(page, "hide-dialog")?;
    until_tiles(1)?;

    open_page(page, "hidden")?;
    page.type_into(&page.wait(&named("hidden-password"))?, PASSWORD)?;
    look("hidden-locked")?;
    click(page, "hidden-unlock")?;
    until_tiles(1)?;
    until_drawn(page)?;
    look("hidden")?;
    page.click(&page.wait(TILES)?)?;
    click(page, "viewer-more")?;
    session.picture("hidden-viewer")?;
    click(page, "unhide")?;
    until_found(&session, "is:hidden", 0)?;
    until_gone(page, "viewer-more")?;
    open_page(page, "archive")?;
    page.wait(&format!("{} {TILES}", named("archive")))?;
    choose("unarchive")?;
    page.wait(&named("archive-empty"))?;
    open_page(page, "hidden")?;
    page.wait(&named("hidden-password"))?;
    open_page(page, "photos")?;
    until_tiles(3)
}

fn photos_of_an_unclear_list_wait_for_one_decision(kind: Kind) -> Result<(), Failure> {
    let preferences = Preferences {
        dark: matches!(kind, Kind::Browser),
        ..Preferences::default()
    };
    let session = UiSession::at(kind, library_of(1), preferences)?;
    let page = &session.page;
    let home = &session.household;
    let look = |name: &str| match kind {
        Kind::Window => session.picture(name),
        _ => look_at_all_sizes(page, name),
    };
    let folder = home.folder("iCloud Photos/Photos");
    for number in 1..=2 {
        put(
            &folder.join(format!("{number}.png")),
            &small(&mut Prng::new(number)),
        );
    }
    put(
        &folder.join("Photo Details.csv"),
        b"Bildname,Ausgeblendet\n1.png,nein\n2.png,nein",
    );
    put(&home.folder("iCloud Photos/rest.7z"), b"7z");
    home.run([
        std::path::Path::new("import"),
        &home.folder("iCloud Photos"),
    ])
    .succeeded();

    open_page(page, "hidden")?;
    click(page, "hidden-unlock")?;
    until_said(page, "hidden-undecided", "2 photos wait")?;
    until_drawn(page)?;
    look("hidden-undecided")?;
    click(page, "hidden-files")?;
    page.wait(&format!("{} {TILES}", named("hidden-photos")))?;
    look("hidden-files")?;
    click(page, "hidden-back")?;
    click(page, "undecided-show")?;
    until_found(&session, "is:hidden type:photo", 0)?;
    until_gone(page, "hidden-undecided")
}
