//! What a parent does most often, each in a few clicks: play last summer, thin out a series, make a book, see what is new.

use harness::desktop::{ENTER, Failure, Page};
use harness::http::Client;
use harness::library::Household;
use harness::pictures::put;
use harness::scenes::{Outcome, series, shot};
use harness::session::{Kind, Preferences, UiSession};
use jiff::Zoned;

use crate::in_window_and_browser;
use crate::looks::look_at_all_sizes;
use crate::steps::{
    TILES, click, named, open_page, until_attribute, until_drawn, until_found, until_gone,
    until_said,
};

in_window_and_browser! {
    same: last_summer_plays_after_three_clicks, sixty_shots_become_three_after_three_clicks,
        a_book_of_forty_takes_six_clicks, one_click_shows_what_the_other_parent_has_added;
}

fn library_with(files: impl Iterator<Item = Vec<u8>>) -> Household {
    let home = Household::found();
    let folder = home.folder("DCIM");
    for (number, bytes) in files.enumerate() {
        put(&folder.join(format!("IMG_{number:04}.jpg")), &bytes);
    }
    home.json(["import".as_ref(), folder.as_os_str()]);
    home
}

/// Two photos on each day from 1 July. The very first was taken in a pocket.
fn july(year: i16, count: u64) -> impl Iterator<Item = Vec<u8>> {
    (0..count).map(move |scene| {
        let outcome = if scene == 0 {
            Outcome::Black
        } else {
            Outcome::Good
        };
        let time = format!("{year}:07:{:02} 1{}:00:00", scene / 2 + 1, scene % 2);
        shot(
            1000 * u64::from(year.unsigned_abs()) + scene,
            0,
            outcome,
            &time,
        )
    })
}

fn open(kind: Kind, home: Household) -> Result<UiSession, Failure> {
    let preferences = Preferences {
        german: false,
        dark: kind == Kind::Window,
    };
    let session = UiSession::at(kind, home, preferences)?;
    until_drawn(&session.page)?;
    Ok(session)
}

fn look(kind: Kind, session: &UiSession, name: &str) -> Result<(), Failure> {
    match kind {
        Kind::Window => session.picture(name),
        _ => look_at_all_sizes(&session.page, name),
    }
}

fn until_tiles(page: &Page, count: usize) -> Result<(), Failure> {
    page.until(&format!("{count} tiles"), || {
        Ok((page.all(TILES)?.len() == count).then_some(()))
    })
}

fn last_summer_plays_after_three_clicks(kind: Kind) -> Result<(), Failure> {
    // Which summer is the last one depends on today's month.
    let year = Zoned::now().year();
    let session = open(kind, library_with(july(year - 1, 6).chain(july(year, 6))))?;
    let page = &session.page;
    click(page, "search-input")?;
    let summer = page.wait("[data-testid=suggestion][data-query='Last summer']")?;
    page.picture("everyday-starters")?;
    page.click(&summer)?;
    click(page, "search-play")?;
    until_attribute(page, &named("story"), "data-count", "5")?;
    page.wait("[data-testid=slide][data-shown=true]")?;
    page.picture("everyday-story")
}

fn sixty_shots_become_three_after_three_clicks(kind: Kind) -> Result<(), Failure> {
    let minutes = ["2019:07:12 10:10", "2019:07:12 10:20", "2019:07:12 10:30"];
    let shots = (1..)
        .zip(minutes)
        .flat_map(|(scene, minute)| series(scene, 20, minute));
    let session = open(kind, library_with(shots))?;
    let page = &session.page;
    until_tiles(page, 3)?;
    look(kind, &session, "everyday-stacks")?;
    for trashed in [19, 38, 57] {
        let left = page.until("a stack", || {
            let left = page.all(&named("stack-keep"))?;
            Ok((left.len() as u64 == 4 - trashed / 19).then_some(left))
        })?;
        page.hover(page.middle(&left[0])?)?;
        page.click(&left[0])?;
        until_found(&session, "is:trashed", trashed)?;
    }
    until_gone(page, "stack-keep")?;
    until_tiles(page, 3)?;
    session.household.json(["undo"]);
    until_found(&session, "is:trashed", 38)
}

fn a_book_of_forty_takes_six_clicks(kind: Kind) -> Result<(), Failure> {
    let session = open(kind, library_with(july(2019, 50)))?;
    let page = &session.page;
    open_page(page, "albums")?;
    click(page, "new-album")?;
    page.type_into(&page.wait("dialog input")?, &format!("Book{ENTER}"))?;
    click(page, "album-add-photos")?;
    click(page, "add-photos-suggest")?;
    until_attribute(page, &named("add-photos"), "data-count", "40")?;
    look(kind, &session, "everyday-picker")?;
    click(page, "add-photos-go")?;
    until_found(&session, "album:Book", 40)?;
    page.wait(&named("album-banner")).map(drop)
}

fn one_click_shows_what_the_other_parent_has_added(kind: Kind) -> Result<(), Failure> {
    let home = library_with(july(2019, 8));
    let node = home.serve();
    home.run(["phones", "on"]).succeeded();
    let token = home
        .run(["phones", "add", "Dad’s phone"])
        .succeeded()
        .stdout;
    let phone = Client::new(node.api(), Some(token.trim()));
    for (number, bytes) in july(2012, 3).enumerate() {
        let _ = phone
            .ask("PUT", &format!("/dav/Inbox/{number}.jpg"), &[], &bytes)
            .is(201);
    }
    node.terminate();
    let session = open(kind, home)?;
    let page = &session.page;
    until_attribute(page, &named("news"), "data-count", "3")?;
    look(kind, &session, "everyday-news")?;
    click(page, "news")?;
    until_said(page, "stop-heading", "Dad’s phone")?;
    look(kind, &session, "everyday-recent")?;
    open_page(page, "photos")?;
    until_drawn(page)?;
    until_gone(page, "news")
}
