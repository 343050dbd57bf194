//! A family corrects a proposed trip, looks at its stops, and names its home.

use harness::desktop::Failure;
use harness::library::Household;
use harness::session::{Kind, Preferences, UiSession};
use serde_json::json;

use crate::in_window_and_browser;
use crate::looks::look_at_all_sizes;
use crate::steps::{click, ids, library_of, named, open_page, until_gone, until_said};

in_window_and_browser! {
    same: two_proposals_become_one_album_with_stops;
}

/// Half a year in Hamburg, two days in Florence, and after a pause two days in Rome.
fn with_journey() -> Household {
    let home = library_of(32);
    let node = home.serve();
    for (at, id) in ids(&home).iter().enumerate() {
        let (day, position) = match at / 4 {
            0..4 => (format!("{:02}-20", at / 2 % 7 + 1), [53.55, 9.99]),
            day @ 4..6 => (format!("08-{day:02}"), [43.77, 11.25]),
            day => (format!("08-1{day}"), [41.9, 12.5]),
        };
        let taken_at = format!("2019-{day}T{}:00:00+02:00", 10 + at % 4 * 3);
        let change = json!({ "taken_at": taken_at, "position": position });
        let answer = home
            .at_socket()
            .send("PATCH", &format!("/api/v1/photos/{id}"), &change);
        assert_eq!(answer.status, 200);
    }
    node.terminate();
    home
}

fn two_proposals_become_one_album_with_stops(kind: Kind) -> Result<(), Failure> {
    let is_window = kind == Kind::Window;
    let preferences = Preferences {
        german: false,
        dark: is_window,
    };
    let session = UiSession::at(kind, with_journey(), preferences)?;
    let page = &session.page;
    let look = |name| {
        if is_window {
            session.picture(name)
        } else {
            look_at_all_sizes(page, name)
        }
    };
    open_page(page, "tidy")?;
    loop {
        let card = page.wait("[data-testid=tidy-card]:has(header .button:enabled)")?;
        let name = page.attribute(&card, "data-card")?;
        if name == "trips" {
            break;
        }
        click(page, "tidy-skip")?;
        page.wait(&format!("[data-testid=tidy]:not(:has([data-card={name}]))"))?;
    }
    look("trips-card")?;
    page.click(&page.wait("[data-testid=proposal]:nth-child(2) [data-testid=proposal-change]")?)?;
    click(page, "trip-join")?;
    page.wait("[data-testid=proposed] li:nth-child(16)")?;
    look("trips-change")?;
    click(page, "proposed-go")?;
    until_gone(page, "proposed")?;

    open_page(page, "albums")?;
    page.click(&page.wait(&format!("main {} a", named("album-card")))?)?;
    until_said(page, "stop-heading", "Florence")?;
    look("trips-stops")?;
    click(page, "album-order")?;
    click(page, "album-stops")?;
    until_gone(page, "stop-heading")?;

    page.eval("location.hash = '#/places'")?;
    until_said(
        page,
        "place-offer",
        "16 photos on 7 days at one spot in Hamburg",
    )?;
    look("trips-offer")?;
    click(page, "place-offer-name")?;
    page.wait(&named("own-place-name")).map(drop)
}
