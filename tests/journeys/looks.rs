//! How every page looks: light and dark, English and German, on a laptop's screen and a large one.

use std::fs;

use harness::desktop::{ENTER, Failure, Page, shots};
use harness::library::Household;
use harness::session::{Kind, Preferences, UiSession, resize};
use serde_json::Value;

use crate::in_window_and_browser;
use crate::steps::{TILES, library_of, named, open_page, said, until_drawn};

const CHOOSE_GERMAN: &str = "
    const list = document.querySelector('[data-testid=prefs-language]');
    list.value = 'de';
    list.dispatchEvent(new Event('change', { bubbles: true }));
";

const SIZES: [(u32, u32); 2] = [(1440, 900), (1920, 1080)];

/// The page's background by day and by night.
const LIGHT: &str = "rgb(253, 252, 250)";
const DARK: &str = "rgb(22, 21, 20)";

in_window_and_browser! {
    same: german_and_dark, the_theme_follows_the_light_or_dark_setting;
}

fn german_and_dark(kind: Kind) -> Result<(), Failure> {
    let preferences = Preferences {
        german: true,
        dark: true,
    };
    let session = UiSession::at(kind, organised(), preferences)?;
    until_drawn(&session.page)?;
    if kind == Kind::Window {
        // WebKit asks the C library, which need not have German here; the setting counts there, too.
        open_page(&session.page, "settings")?;
        session.page.wait(&named("prefs-language"))?;
        reload_by(&session.page, CHOOSE_GERMAN)?;
    }
    session.page.until("German words", || {
        let said = said(&session.page, &named("page-albums"))?;
        Ok((said == "Alben").then_some(()))
    })?;
    until_background(&session.page, DARK)?;
    for_each_page(&session.page, |name| {
        session.picture(&format!("{name}-de-dark"))
    })?;
    // What the library says, too.
    open_page(&session.page, "photos")?;
    let input = session.page.wait(&named("search-input"))?;
    session
        .page
        .type_into(&input, &format!("iso:viel{ENTER}"))?;
    session.page.until("a German reason", || {
        let reason = said(&session.page, &named("search-error"))?;
        Ok(reason.contains("keine ganze Zahl").then_some(()))
    })?;
    session.picture("wrong-query-de-dark")
}

/// The choice in the settings counts under a light and a dark system, and after the page was loaded again.
fn the_theme_follows_the_light_or_dark_setting(kind: Kind) -> Result<(), Failure> {
    for dark in harness::combined([false, true], true) {
        let preferences = Preferences {
            german: false,
            dark,
        };
        let session = UiSession::at(kind, library_of(12), preferences)?;
        let page = &session.page;
        let system = if dark { DARK } else { LIGHT };
        until_background(page, system)?;
        open_page(page, "settings")?;
        for (theme, background) in [
            ("dark", DARK),
            ("light", LIGHT),
            ("system", system),
            ("light", LIGHT),
            ("dark", DARK),
        ] {
            page.click(&page.wait(&format!("label:has([data-testid=theme-{theme}])"))?)?;
            until_background(page, background)?;
            let under = if dark { "dark" } else { "light" };
            session.picture(&format!("settings-{theme}-under-{under}"))?;
        }
        reload_by(page, "location.reload()")?;
        until_background(page, DARK)?;
    }
    Ok(())
}

/// Runs a script that loads the page again, and waits for the new page. The old one may look the same.
fn reload_by(page: &Page, script: &str) -> Result<(), Failure> {
    page.eval(&format!(
        "window.stale = true; setTimeout(() => {{ {script} }})"
    ))?;
    page.until("the page after it was loaded again", || {
        // A page that is being unloaded does not answer.
        let state = page.eval("return window.stale ? 'stale' : document.readyState");
        Ok((state.unwrap_or_default() == "complete").then_some(()))
    })
}

fn until_background(page: &Page, wanted: &str) -> Result<(), Failure> {
    page.until(&format!("a page on {wanted}"), || {
        let colour = page.eval("return getComputedStyle(document.body).backgroundColor")?;
        Ok((colour == wanted).then_some(()))
    })
}

/// Every page in every size, by day and by night, without a fault that axe-core knows.
#[test]
fn every_page_renders_in_light_and_dark_themes() -> Result<(), Failure> {
    for dark in harness::looks([false, true], 1) {
        let preferences = Preferences {
            german: false,
            dark,
        };
        let session = UiSession::at(Kind::Browser, organised(), preferences)?;
        let page = &session.page;
        let light = if dark { "dark" } else { "light" };
        for (width, height) in harness::combined(SIZES, dark) {
            resize(page, width, height)?;
            for_each_page(page, |name| {
                page.picture(&format!("{name}-{light}-{width}"))?;
                assert_eq!(faults(page)?, [""; 0], "{name}, {light}");
                Ok(())
            })?;
            open_page(page, "photos")?;
            page.click(&page.wait(TILES)?)?;
            page.wait("[data-testid=viewer-image][data-loaded=true]")?;
            page.picture(&format!("viewer-{light}-{width}"))?;
            assert_eq!(faults(page)?, [""; 0], "viewer, {light}");
            page.click(&page.wait(&named("viewer-close"))?)?;
        }
    }
    Ok(())
}

/// Opens every page in the sidebar and the header, and calls `then` as soon as its content is shown.
pub(crate) fn for_each_page(
    page: &Page,
    mut then: impl FnMut(&str) -> Result<(), Failure>,
) -> Result<(), Failure> {
    crate::steps::unfold_links(page)?;
    for link in page.all("nav [data-testid^=page-], header a[data-testid^=page-]")? {
        let id = page.attribute(&link, "data-testid")?;
        let name = id.trim_start_matches("page-");
        page.click(&link)?;
        until_shown(page, name)?;
        then(name)?;
    }
    Ok(())
}

/// Waits for the content of the page with this name.
pub(crate) fn until_shown(page: &Page, name: &str) -> Result<(), Failure> {
    let content = match name {
        "photos" => "[data-testid=timeline] img[data-loaded=true]",
        "map" => "[data-testid=map] canvas",
        "household" => "[data-testid=household] [data-testid=device-card]",
        _ => "main h2",
    };
    page.wait(content).map(drop)
}

/// Takes pictures of what is open, and checks it at the sizes of a phone, a tablet and a desktop.
pub(crate) fn look_at_all_sizes(page: &Page, name: &str) -> Result<(), Failure> {
    for (width, height) in harness::looks([(390, 844), (820, 1180), (1440, 900)], 1) {
        resize(page, width, height)?;
        page.until("no movement", || Ok(page.is_still()?.then_some(())))?;
        assert_eq!(faults(page)?, [""; 0], "{name}, {width}");
        page.picture(&format!("{name}-{width}"))?;
    }
    Ok(())
}

/// What axe-core, the UI's own copy of it, objects to.
pub(crate) fn faults(page: &Page) -> Result<Vec<String>, Failure> {
    if page.eval("return 'axe' in window")? == false {
        let axe = shots()?.join("../../ui/node_modules/axe-core/axe.min.js");
        page.eval(&fs::read_to_string(axe)?)?;
    }
    page.eval(
        "window.faults = null; axe.run(document, { resultTypes: ['violations'] }).then(r => { window.faults = r.violations
            .flatMap(v => v.nodes.map(n => v.id + ': ' + n.html)) })",
    )?;
    let found = page.until("axe's judgement", || {
        let found = page.eval("return window.faults")?;
        Ok((!found.is_null()).then_some(found))
    })?;
    Ok(serde_json::from_value(found).unwrap_or_default())
}

/// Photos in albums and with tags, one in the trash, one that looks like another.
pub(crate) fn organised() -> Household {
    let household = library_of(60);
    let edit = |query: &str, change: [&str; 2]| {
        household
            .run(["edit", query, change[0], change[1]])
            .succeeded();
    };
    edit("taken:2015..2019", ["--add-tag", "holiday/greece"]);
    edit("taken:2020..2024", ["--add-tag", "garden"]);
    edit(
        "taken:2012",
        [
            "--add-tag",
            "a name that is so long that it does not fit anywhere at all",
        ],
    );
    edit("taken:2015..2018", ["--add-album", "Summer by the sea"]);
    edit("taken:2021..2024", ["--add-album", "Grandparents"]);
    edit("taken:2019", ["--rating", "4"]);
    let found = household.json(["search", "", "--limit", "3"]);
    let ids: Vec<&str> = found["photos"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(|photo: &Value| photo["id"].as_str())
        .collect();
    household.run(["edit", ids[2], "--trash", "on"]).succeeded();
    household
}
