//! Kinfolio on a phone and a tablet, with fingers.

use harness::desktop::{Failure, Page};
use harness::session::{Kind, Preferences, UiSession, long_press, touch_screen};

use crate::looks::{faults, organised, until_shown};
use crate::steps::{
    TILES, click, library_of, named, until_attribute, until_drawn, until_found, until_gone,
};

const PHONE: (u32, u32) = (390, 844);
const TABLET: (u32, u32) = (820, 1180);
const PAGES: [&str; 12] = [
    "map",
    "people",
    "favorites",
    "videos",
    "albums",
    "tags",
    "archive",
    "hidden",
    "trash",
    "household",
    "settings",
    "photos",
];

/// Controls of the frame that are too small for a finger, or not on the screen.
const OUT_OF_REACH: &str = "
    const controls = document.querySelectorAll('nav a, nav button, header button, [role=toolbar] button, [role=menuitem]');
    return [...controls].filter((control) => {
        const { width, height, left, right, top, bottom } = control.getBoundingClientRect();
        if (width === 0 || control.closest('[inert], main')) return false;
        return Math.min(width, height) < 43.5 || left < 0 || top < 0 || right > innerWidth || bottom > innerHeight;
    }).map((control) => control.dataset.testid ?? control.outerHTML);
";

fn expect_in_reach(page: &Page, name: &str) -> Result<(), Failure> {
    page.picture(name)?;
    assert_eq!(page.eval(OUT_OF_REACH)?, serde_json::json!([]), "{name}");
    Ok(())
}

#[test]
fn every_page_is_reachable_by_touch() -> Result<(), Failure> {
    for dark in harness::looks([false, true], 0) {
        let session = UiSession::at(
            Kind::Browser,
            organised(),
            Preferences { german: dark, dark },
        )?;
        let page = &session.page;
        let light = if dark { "dark" } else { "light" };
        for (width, height) in harness::combined([TABLET, PHONE], dark) {
            touch_screen(page, width, height)?;
            page.wait(&named(if width == PHONE.0 {
                "more-pages"
            } else {
                "more-links"
            }))?;
            crate::steps::unfold_links(page)?;
            for name in PAGES {
                if page.all(&named(&format!("page-{name}")))?.is_empty() {
                    click(page, "more-pages")?;
                    assert_eq!(page.eval(OUT_OF_REACH)?, serde_json::json!([]));
                }
                click(page, &format!("page-{name}"))?;
                until_shown(page, name)?;
                expect_in_reach(page, &format!("{name}-{light}-{width}"))?;
                assert_eq!(faults(page)?, [""; 0], "{name}, {light}, {width}");
            }
        }
    }
    Ok(())
}

/// Waits until the first tile is a square at the left edge, of which this many fill the screen.
fn expect_columns(page: &Page, count: u32) -> Result<(), Failure> {
    let script = format!(
        "const box = document.querySelector({TILES:?})?.getBoundingClientRect();
        return box?.left === 0 && Math.abs(box.width - box.height) < 1 && Math.round(innerWidth / (box.width + 1))"
    );
    page.until(&format!("{count} columns"), || {
        Ok((page.eval(&script)? == count).then_some(()))
    })
}

#[test]
fn touch_gestures_swipe_pinch_and_select() -> Result<(), Failure> {
    let session = UiSession::at(
        Kind::Browser,
        library_of(12),
        Preferences {
            german: false,
            dark: false,
        },
    )?;
    let page = &session.page;
    touch_screen(page, PHONE.0, PHONE.1)?;
    page.wait(&named("more-pages"))?;
    until_drawn(page)?;
    let tile = |n: usize| page.middle(&page.all(TILES)?[n]);
    let first = page.attribute(&page.wait(TILES)?, "data-photo-id")?;

    expect_columns(page, 3)?;
    let together: [&[_]; 2] = [
        &[(60.0, 400.0), (170.0, 400.0)],
        &[(330.0, 400.0), (220.0, 400.0)],
    ];
    let apart: [&[_]; 2] = [
        &[(170.0, 400.0), (60.0, 400.0)],
        &[(220.0, 400.0), (330.0, 400.0)],
    ];
    page.touch(&together)?;
    expect_columns(page, 5)?;
    page.touch(&together)?;
    page.wait(&named("years"))?;
    page.touch(&apart)?;
    expect_columns(page, 5)?;
    page.touch(&apart)?;
    expect_columns(page, 3)?;
    assert_eq!(page.eval("return visualViewport.scale")?, 1);
    page.eval("document.querySelector('[data-testid=timeline]').scrollTop = 0")?;

    page.touch(&[&[tile(0)?]])?;
    page.wait("[data-testid=viewer-image][data-loaded=true]")?;
    expect_in_reach(page, "viewer-light-390")?;
    page.touch(&[&[(300.0, 400.0), (200.0, 405.0), (80.0, 410.0)]])?;
    page.wait(&format!(
        "[data-testid=viewer]:not([data-photo-id='{first}'])"
    ))?;
    page.wait("[data-testid=viewer-previous]:enabled")?;
    page.touch(&[&[(80.0, 400.0), (200.0, 405.0), (300.0, 410.0)]])?;
    until_attribute(page, &named("viewer"), "data-photo-id", &first)?;

    let left = [(170.0, 400.0), (120.0, 400.0)];
    let right = [(220.0, 400.0), (270.0, 400.0)];
    page.touch(&[&left, &right])?;
    page.wait(".stage.zoomed")?;
    // A zoomed photo moves, and stays.
    page.touch(&[&[(300.0, 400.0), (200.0, 400.0), (80.0, 400.0)]])?;
    page.touch(&[
        &[(60.0, 400.0), (190.0, 400.0)],
        &[(330.0, 400.0), (205.0, 400.0)],
    ])?;
    page.wait(&format!("[data-photo-id='{first}'] .stage:not(.zoomed)"))?;
    page.touch(&[&[(200.0, 400.0), (200.0, 300.0), (205.0, 200.0)]])?;
    page.wait(&named("info-date"))?;
    let down: [&[_]; 1] = [&[(200.0, 150.0), (200.0, 250.0), (205.0, 350.0)]];
    page.touch(&down)?;
    until_gone(page, "info-panel")?;
    page.touch(&down)?;
    until_gone(page, "viewer")?;

    long_press(page, tile(0)?, || {
        until_attribute(page, &named("bulk-count"), "data-count", "1").map(drop)
    })?;
    page.touch(&[&[tile(1)?]])?;
    until_attribute(page, &named("bulk-count"), "data-count", "2")?;
    let at_the_bottom = "return [...document.querySelectorAll('[data-testid=bulk-bar] .tool')]
        .filter((tool) => tool.getBoundingClientRect().bottom > innerHeight - 2).map((tool) => tool.innerText.trim())";
    assert_eq!(
        page.eval(at_the_bottom)?,
        serde_json::json!(["Share", "Album", "Favourite", "Trash"])
    );
    click(page, "bulk-favorite")?;
    expect_in_reach(page, "selection-light-390")?;
    click(page, "bulk-favorite-give")?;
    until_found(&session, "is:favorite", 2)
}

#[test]
fn the_page_can_be_installed_and_eight_tabs_follow_the_library() -> Result<(), Failure> {
    let session = UiSession::at(
        Kind::FullBrowser,
        library_of(3),
        Preferences {
            german: false,
            dark: false,
        },
    )?;
    let page = &session.page;
    until_drawn(page)?;
    assert_eq!(harness::session::installation_errors(page)?, [""; 0]);
    for _ in 1..8 {
        page.open_again_in_new_tab()?;
        until_drawn(page)?;
    }
    session
        .household
        .run(["edit", "type:photo", "--trash", "on"])
        .succeeded();
    until_attribute(page, &named("photo-count"), "data-count", "0").map(drop)
}
