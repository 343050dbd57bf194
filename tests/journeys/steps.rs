//! What several journeys have in common.

use harness::desktop::{Element, Failure, Page};
use harness::library::Household;
use harness::session::UiSession;

/// The tiles that are drawn.
pub(crate) const TILES: &str = "[data-testid=photo-tile]";

/// A household of one device with `count` generated photos.
pub(crate) fn library_of(count: u32) -> Household {
    let household = Household::found();
    let folder = household.sample_of(
        "photos",
        count,
        if count > 12 { 400 * 300 } else { 1600 * 1200 },
    );
    household.json(["import".as_ref(), folder.as_os_str()]);
    household
}

/// What a test finds by its name.
pub(crate) fn named(testid: &str) -> String {
    format!("[data-testid={testid}]")
}

/// Clicks on what has this name, as soon as it is there.
pub(crate) fn click(page: &Page, testid: &str) -> Result<(), Failure> {
    page.click(&page.wait(&named(testid))?)
}

/// Opens the sidebar's folded group, unless it is open.
pub(crate) fn unfold_links(page: &Page) -> Result<(), Failure> {
    for button in page.all("[data-testid=more-links][aria-expanded=false]")? {
        page.click(&button)?;
    }
    Ok(())
}

/// Opens a page by its link in the sidebar or the header.
pub(crate) fn open_page(page: &Page, name: &str) -> Result<(), Failure> {
    let link = format!("page-{name}");
    // While a new window takes its size, the lower links move and a click can miss.
    page.until(&format!("the page {name}"), || {
        if !page.all(&format!("[hidden] {}", named(&link)))?.is_empty() {
            unfold_links(page)?;
        }
        click(page, &link)?;
        Ok(page
            .all(&format!("{}[aria-current]", named(&link)))?
            .pop()
            .map(drop))
    })
}

/// Opens a folded part of a page.
pub(crate) fn open_fold(page: &Page, testid: &str) -> Result<(), Failure> {
    let opened = format!("details[open] > {}", named(testid));
    // While the sections above it load, its line moves and a click can miss.
    page.until(&format!("{testid} is open"), || {
        if page.all(&opened)?.is_empty() {
            click(page, testid)?;
        }
        Ok(page.all(&opened)?.pop().map(drop))
    })
}

/// Waits until an attribute of what a selector finds is this.
pub(crate) fn until_attribute(
    page: &Page,
    selector: &str,
    name: &str,
    wanted: &str,
) -> Result<Element, Failure> {
    page.until(&format!("{selector} with {name}={wanted}"), || {
        for element in page.all(selector)? {
            if page.attribute(&element, name)? == wanted {
                return Ok(Some(element));
            }
        }
        Ok(None)
    })
}

/// Waits until the library of this session finds as many photos.
pub(crate) fn until_found(session: &UiSession, query: &str, count: u64) -> Result<(), Failure> {
    session
        .page
        .until(&format!("{count} photos found by {query}"), || {
            let found = session.household.json(["search", query, "--limit", "1"]);
            Ok((found["total"] == count).then_some(()))
        })
}

/// Waits until a tile's picture is drawn.
pub(crate) fn until_drawn(page: &Page) -> Result<(), Failure> {
    page.wait(&format!("{TILES} img[data-loaded=true]"))
        .map(|_| ())
}

/// What stands in the first element that a selector finds, seen or not; empty where there is none.
pub(crate) fn said(page: &Page, selector: &str) -> Result<String, Failure> {
    let said = page.eval(&format!(
        "return document.querySelector({selector:?})?.textContent ?? ''"
    ))?;
    Ok(said.as_str().unwrap_or_default().trim().to_owned())
}

/// The ids of a library's photos, newest first.
pub(crate) fn ids(household: &Household) -> Vec<String> {
    let found = household.json(["search", "", "--limit", "20000"]);
    let photos = found["photos"].as_array().map(Vec::as_slice);
    let ids = photos.unwrap_or_default().iter();
    ids.filter_map(|photo| Some(photo["id"].as_str()?.to_owned()))
        .collect()
}

/// Waits until nothing has this name.
pub(crate) fn until_gone(page: &Page, testid: &str) -> Result<(), Failure> {
    page.until(&format!("no {testid}"), || {
        Ok(page.all(&named(testid))?.is_empty().then_some(()))
    })
}

/// Waits until what has this name contains a text.
pub(crate) fn until_said(page: &Page, testid: &str, text: &str) -> Result<(), Failure> {
    page.until(text, || {
        Ok(said(page, &named(testid))?.contains(text).then_some(()))
    })
}
