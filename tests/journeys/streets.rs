//! The map from close by, without and with a street map.

use std::fs;

use harness::desktop::{Failure, Page};
use harness::session::{Kind, Preferences, UiSession};
use harness::tools::project;

use crate::in_window_and_browser;
use crate::looks::look_at_all_sizes;
use crate::steps::{click, library_of, named, open_page, until_said};

in_window_and_browser! {
    differs: a_zoomed_in_map_shows_towns_or_streets;
}

/// Clicks on the photos, and waits until the map has zoomed in on them.
fn zoom_in(page: &Page) -> Result<(), Failure> {
    open_page(page, "map")?;
    click(page, "map-cluster")?;
    page.until("a close view", || {
        let zoom: f64 = page
            .attribute(&page.wait(&named("map"))?, "data-zoom")?
            .parse()
            .unwrap_or_default();
        Ok((zoom >= 12.0).then_some(()))
    })
}

fn a_zoomed_in_map_shows_towns_or_streets(kind: Kind) -> Result<(), Failure> {
    let household = library_of(3);
    household
        .run(["edit", "type:photo", "--position", "43.7731,11.256"])
        .succeeded();
    let session = UiSession::at(
        kind,
        household,
        Preferences {
            german: false,
            dark: kind == Kind::Window,
        },
    )?;
    let page = &session.page;
    zoom_in(page)?;
    until_said(page, "map-scale", "m")?;
    page.wait(&named("streets-show"))?;
    session.picture("map-close")?;

    let damaged = session.household.folder("damaged.pmtiles");
    let map = project("tests/it/library/streets/sample.pmtiles");
    if kind == Kind::Browser {
        fs::write(&damaged, &fs::read(&map)?[..500])?;
        open_page(page, "settings")?;
        page.type_into(
            &page.wait(&named("streets-file"))?,
            &damaged.to_string_lossy(),
        )?;
        until_said(page, "settings-streets", "download it again")?;
        page.type_into(
            &page.wait(&named("streets-file"))?,
            &fs::canonicalize(map)?.to_string_lossy(),
        )?;
    } else {
        // The window asks for the file with the desktop's dialog.
        let added = session.household.at_socket().ask(
            "PUT",
            "/api/v1/streets/town.pmtiles",
            &[],
            &fs::read(map)?,
        );
        assert_eq!(added.status, 204);
        open_page(page, "settings")?;
    }
    page.wait(&named("streets-remove"))?;
    zoom_in(page)?;
    page.wait("[data-testid=map]:not([data-street-tiles='0'])")?;
    session.picture("map-streets")?;
    if kind == Kind::Browser {
        look_at_all_sizes(page, "map-streets-light")?;
    }
    Ok(())
}
