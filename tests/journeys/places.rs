//! A family names a place, and browses its places.

use harness::desktop::{ENTER, Failure};
use harness::session::{Kind, Preferences, UiSession};
use serde_json::json;

use crate::in_window_and_browser;
use crate::looks::look_at_all_sizes;
use crate::steps::{TILES, click, ids, library_of, named, open_page, until_attribute, until_said};

in_window_and_browser! {
    same: a_place_is_named_and_found_on_the_second_device;
}

fn a_place_is_named_and_found_on_the_second_device(kind: Kind) -> Result<(), Failure> {
    let is_window = kind == Kind::Window;
    let session = UiSession::at(
        kind,
        library_of(6),
        Preferences {
            german: false,
            dark: is_window,
        },
    )?;
    let page = &session.page;
    let home = &session.household;
    let look = |name| {
        if is_window {
            session.picture(name)
        } else {
            look_at_all_sizes(page, name)
        }
    };
    let positions = [
        [47.49, 11.1],
        [47.4901, 11.1],
        [48.137, 11.575],
        [53.55, 10.0],
        [44.6, -110.5],
        [53.34, -6.26],
    ];
    let send = |method, path: &str, body| {
        drop(
            home.at_socket()
                .send(method, &format!("/api/v1/{path}"), &body)
                .is(200),
        );
    };
    for (id, position) in ids(home).iter().zip(positions) {
        send(
            "PATCH",
            &format!("photos/{id}"),
            json!({ "position": position }),
        );
    }
    home.json(["albums", "add", "Weekends"]);
    send(
        "PATCH",
        "albums/Weekends/settings",
        json!({ "search": "cabin" }),
    );
    home.run([
        "household",
        "--public-address",
        "https://photos.example.org",
    ])
    .succeeded();
    let _ = home
        .at_socket()
        .send(
            "POST",
            "/api/v1/links",
            &json!({ "album": "Weekends", "expires": "7d" }),
        )
        .is(201);
    let enter = |path: &str| page.click(&page.wait(&format!("[data-path='{path}'] a:has(img)"))?);

    open_page(page, "map")?;
    click(page, "tab-places")?;
    click(page, "places-name")?;
    until_said(page, "own-place-hint", "2 photos get this name")?;
    page.type_into(&page.wait(&named("own-place-name"))?, "The cabin")?;
    look("own-place")?;
    click(page, "own-place-go")?;
    until_said(page, "own-place", "The cabin")?;
    look("places")?;
    // The smart album now finds two photos, which its link does not get by itself.
    page.until("two changes that are not shared yet", || {
        let held = home.json(["held"]);
        Ok((held["ids"].as_array().map(Vec::len) == Some(2)).then_some(()))
    })?;

    enter("/Germany")?;
    enter("/Germany/Bavaria")?;
    until_said(page, "places-note", "3 photos")?;
    session.picture("places-region")?;
    enter("/Germany/Bavaria/The cabin")?;
    page.until("its photos", || {
        Ok((page.all(TILES)?.len() == 2).then_some(()))
    })?;

    page.type_into(
        &page.wait(&named("search-input"))?,
        &format!("Iceland{ENTER}"),
    )?;
    until_said(page, "did-you-mean", "Ireland")?;
    look("did-you-mean")?;
    page.click(&page.wait("[data-testid=did-you-mean] button")?)?;
    until_attribute(page, &named("search-summary"), "data-total", "1")?;

    let laptop = home.joined("Laptop");
    let _node = laptop.serve();
    laptop.finds("the cabin", 2);
    Ok(())
}
