//! Sending an album, and opening its link in another browser.

use std::fs;

use harness::desktop::{ENTER, ESCAPE, Failure, Page};
use harness::library::Household;
use harness::pictures::{put, sidecar};
use harness::session::{Chromium, Kind, Preferences, UiSession, resize};

use crate::looks::look_at_all_sizes;
use crate::steps::{
    TILES, click, ids, library_of, named, open_page, until_attribute, until_found, until_gone,
    until_said,
};

crate::in_window_and_browser! {
    same: a_caption_from_another_program_is_at_home_at_once_and_shared_by_a_parent;
}

const PASSWORD: &str = "blue lake 1965";

pub(crate) fn visit(page: &Page, link: &str, phase: &str) -> Result<(), Failure> {
    page.go("about:blank")?;
    page.go(link)?;
    until_attribute(page, &named("visit"), "data-phase", phase).map(drop)
}

/// Tells the page that the visitor has returned to it, which spares the wait for its next look at the link.
pub(crate) fn until_end_is_noticed(page: &Page, phase: &str) -> Result<(), Failure> {
    page.eval("document.dispatchEvent(new Event('visibilitychange'))")?;
    until_attribute(page, &named("visit"), "data-phase", phase).map(drop)
}

/// Imports a panorama into an album.
pub(crate) fn import_panorama(home: &Household, album: &str) -> Result<(), Failure> {
    let file = home.folder("panorama.jpg");
    let stripes = |x: u32, y: u32| image::Rgb([(x / 24) as u8, (y / 4) as u8, 128]);
    let panorama = image::RgbImage::from_fn(6000, 1000, stripes);
    panorama.save(&file).map_err(std::io::Error::other)?;
    home.json(["import", "--album", album, &*file.to_string_lossy()]);
    Ok(())
}

/// Opens the first photo on a phone's screen, and waits for a picture that is high enough to be enlarged.
pub(crate) fn until_sharp(page: &Page) -> Result<(), Failure> {
    resize(page, 390, 844)?;
    click(page, "visit-photo")?;
    let is_sharp = "return [...document.querySelectorAll('dialog img')].some((one) => one.naturalHeight >= 720)";
    page.until("a sharp picture", || {
        Ok((page.eval(is_sharp)? == true).then_some(()))
    })
}

/// What the page gets for an address: the status, and the SHA-256 of the body.
fn fetched(page: &Page, url: &str) -> Result<String, Failure> {
    page.eval(&format!(
        "window.fetched = null;
        fetch({url:?}).then(async (answer) => {{
            const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await answer.arrayBuffer()));
            window.fetched = answer.status + ' ' + [...hash].map((byte) => byte.toString(16).padStart(2, '0')).join('');
        }})"
    ))?;
    page.until(url, || {
        Ok(page
            .eval("return window.fetched")?
            .as_str()
            .map(str::to_owned))
    })
}

#[test]
fn a_link_opens_only_its_album_in_another_browser() -> Result<(), Failure> {
    send_and_visit(Preferences::default())
}

#[test]
fn soak_a_link_opens_in_german_and_dark() -> Result<(), Failure> {
    send_and_visit(Preferences {
        german: true,
        dark: true,
    })
}

fn send_and_visit(preferences: Preferences) -> Result<(), Failure> {
    let household = library_of(7);
    let all = ids(&household);
    for id in &all[1..] {
        household
            .run(["edit", id, "--add-album", "Lake"])
            .succeeded();
    }
    let session = UiSession::at(Kind::Browser, household, preferences)?;
    let page = &session.page;
    let home = &session.household;
    let look = |page: &Page, name: &str| {
        look_at_all_sizes(
            page,
            &format!("{name}-{}", if preferences.dark { "dark" } else { "light" }),
        )
    };
    open_page(page, "albums")?;
    click(page, "album-cover")?;
    click(page, "album-share")?;
    look_at_each_recipient(page, look)?;

    let address = format!("http://{}", session.address().unwrap_or_default());
    home.run(["household", "--public-address", &address])
        .succeeded();
    click(page, "album-share")?;
    click(page, "share-to-visitors")?;
    page.type_into(&page.wait(&named("link-password"))?, PASSWORD)?;
    click(page, "link-uploads")?;
    click(page, "link-originals")?;
    look(page, "link-form")?;
    click(page, "link-create")?;
    page.wait(&named("link-text"))?;
    let link = page.eval("return document.querySelector('[data-testid=link-text]').value")?;
    let link = link.as_str().unwrap_or_default();
    click(page, "link-done")?;

    let (other, _browser) = Chromium::open(preferences)?;
    visit(&other, link, "locked")?;
    let password = other.wait(&named("visit-password"))?;
    other.type_into(&password, &format!("green lake{ENTER}"))?;
    other.wait(&named("visit-refusal"))?;
    look(&other, "visit-locked")?;
    other.clear(&password)?;
    other.type_into(&password, &format!("{PASSWORD}{ENTER}"))?;
    until_said(&other, "visit-count", "6")?;
    look(&other, "visit")?;
    let zip = other.attribute(&other.wait(&named("visit-download-all"))?, "href")?;
    assert!(fetched(&other, &zip)?.starts_with("200"));
    click(&other, "visit-photo")?;
    let download = other.attribute(&other.wait(&named("visit-download"))?, "href")?;
    look(&other, "visit-photo")?;
    let outside_of_documented_paths = other.eval(
        "return performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname)
            .filter((path) => !/^.(assets.share-|api.v1.visits)/.test(path))",
    )?;
    assert_eq!(outside_of_documented_paths, serde_json::json!([]));
    assert_eq!(fetched(&other, &download)?, format!("200 {}", all[6]));
    assert!(fetched(&other, &download.replace(&all[6], &all[0]))?.starts_with("404"));
    for path in ["search", "albums", &format!("photos/{}/thumbnail", all[6])] {
        assert!(
            fetched(&other, &format!("/api/v1/{path}"))?.starts_with("401"),
            "{path}"
        );
    }
    click(&other, "visit-close")?;

    let photo = home.folder("guest.png");
    let video = home.folder("wedding.mp4");
    fs::write(
        &photo,
        harness::pictures::small(&mut harness::prng::Prng::new(1)),
    )?;
    fs::File::create(&video)?.set_len(5_000_000_000)?;
    other.type_into(
        &other.wait(&named("visit-files"))?,
        &format!("{}\n{}", video.display(), photo.display()),
    )?;
    until_said(&other, "visit-count", "7")?;
    until_said(&other, "visit-notes", "wedding.mp4")?;
    other.picture("visit-added")?;
    until_found(&session, "", 8)?;

    click(page, "album-share")?;
    page.wait(&named("link-listed"))?;
    look(page, "share-with-link")?;
    click(page, "link-revoke")?;
    until_gone(page, "link-listed")?;
    until_end_is_noticed(&other, "gone")?;
    visit(&other, link, "gone")?;
    look(&other, "visit-gone")?;
    let brief = home.json(["links", "add", "Lake", "--expires", "1s"]);
    page.until("its end", || {
        Ok((home.json(["links"])["links"][0]["expired"] == true).then_some(()))
    })?;
    visit(&other, brief["url"].as_str().unwrap_or_default(), "expired")
}

/// Goes through the answers of the open dialog in a household that cannot make links, and closes it.
fn look_at_each_recipient(
    page: &Page,
    look: impl Fn(&Page, &str) -> Result<(), Failure>,
) -> Result<(), Failure> {
    page.wait(&named("share-to-people"))?;
    look(page, "share")?;
    for (recipient, shown) in [
        ("people", "share-save"),
        ("visitors", "link-unreachable"),
        ("self", "export-originals"),
    ] {
        click(page, &format!("share-to-{recipient}"))?;
        page.wait(&named(shown))?;
        look(page, &format!("share-to-{recipient}"))?;
        click(page, "share-back")?;
    }
    page.press(&[ESCAPE])?;
    until_gone(page, "share-dialog")
}

/// Gives the album "Lake" a link through the PC of this session.
fn link_to_lake(session: &UiSession) -> String {
    let home = &session.household;
    let address = format!("http://{}", session.address().unwrap_or_default());
    home.json(["household", "--public-address", &address]);
    let link = home.json(["links", "add", "Lake"]);
    link["url"].as_str().unwrap_or_default().to_owned()
}

#[test]
fn visitors_get_only_what_a_parent_shares() -> Result<(), Failure> {
    add_and_share(Preferences::default())
}

#[test]
fn soak_a_parent_shares_in_german_and_dark() -> Result<(), Failure> {
    add_and_share(Preferences {
        german: true,
        dark: true,
    })
}

fn add_and_share(preferences: Preferences) -> Result<(), Failure> {
    let household = library_of(5);
    let all = ids(&household);
    household.json(["edit", &all[4], "--add-album", "Lake"]);
    let session = UiSession::at(Kind::Browser, household, preferences)?;
    let page = &session.page;
    let theme = if preferences.dark { "dark" } else { "light" };
    let look = |name: &str| look_at_all_sizes(page, &format!("{name}-{theme}"));
    let link = link_to_lake(&session);
    let (guest, _browser) = Chromium::open(preferences)?;
    let guest_sees = |count: usize| {
        visit(&guest, &link, "open")?;
        assert_eq!(guest.all(&named("visit-photo"))?.len(), count);
        Ok::<_, Failure>(())
    };
    let pick = |id: &str| {
        click(page, "album-add-photos")?;
        page.click(&page.wait(&format!("{TILES}[data-photo-id='{id}']"))?)?;
        click(page, "add-photos-go")
    };
    open_page(page, "albums")?;
    page.click(&page.wait("[data-testid=album-card] a")?)?;

    pick(&all[0])?;
    until_said(page, "link-consent", "Lake")?;
    look("link-consent")?;
    click(page, "link-consent-cancel")?;
    page.wait("[data-testid=add-photos] [role=alert]")?;
    until_found(&session, "album:Lake", 1)?;
    click(page, "add-photos-go")?;
    click(page, "link-consent-go")?;
    until_found(&session, "album:Lake", 2)?;
    guest_sees(2)?;

    for (id, count) in all[1..4].iter().zip(["1", "2", "3"]) {
        pick(id)?;
        click(page, "link-consent-add")?;
        until_attribute(page, &named("unshared"), "data-count", count)?;
    }
    guest_sees(2)?;
    look("unshared")?;
    click(page, "unshared-show")?;
    look("unshared-dialog")?;
    click(page, "held-leave")?;
    until_attribute(page, &named("unshared"), "data-count", "2")?;
    click(page, "held-share-all")?;
    until_gone(page, "unshared")?;
    guest_sees(4)?;
    until_found(&session, "album:Lake", 5)?;

    page.click(&page.wait(&format!("{TILES}[data-photo-id='{}']", all[4]))?)?;
    page.wait(&named("viewer"))?;
    if page.all(&named("caption-input"))?.is_empty() {
        click(page, "viewer-info")?;
    }
    until_said(page, "caption-shared", "Lake")?;
    look("caption-shared")?;
    let caption = page.wait(&named("caption-input"))?;
    page.type_into(&caption, &format!("The first swim{ENTER}"))?;
    until_attribute(page, &named("caption-state"), "data-state", "saved")?;
    guest_sees(4)?;
    guest.wait("[aria-label='The first swim']").map(drop)
}

#[test]
fn a_panorama_is_sharp_through_a_link_that_a_messenger_has_changed() -> Result<(), Failure> {
    let home = Household::found();
    import_panorama(&home, "Lake")?;
    let session = UiSession::at(Kind::Browser, home, Preferences::default())?;
    let link = link_to_lake(&session);
    let page = &session.page;
    visit(page, &format!("{link}?fbclid=IwAR0"), "open")?;
    visit(page, &link.replace('#', "?fbclid=IwAR0#"), "open")?;
    until_sharp(page)
}

fn a_caption_from_another_program_is_at_home_at_once_and_shared_by_a_parent(
    kind: Kind,
) -> Result<(), Failure> {
    let home = Household::found();
    let folder = home.sample("Lake", 3);
    let path = &*folder.to_string_lossy();
    home.json(["import", "--album", "Lake", path]);
    home.json([
        "household",
        "--public-address",
        "https://photos.example.org",
    ]);
    home.json(["links", "add", "Lake"]);
    let files = walkdir::WalkDir::new(&folder).into_iter().flatten();
    for file in Vec::from_iter(files.filter(|file| file.file_type().is_file())) {
        let caption = sidecar("dc:description", "The day before the operation");
        put(&file.path().with_extension("xmp"), &caption);
    }
    home.json(["import", path]);
    let is_window = kind == Kind::Window;
    let preferences = Preferences {
        german: is_window,
        dark: is_window,
    };
    let session = UiSession::at(kind, home, preferences)?;
    let page = &session.page;
    session.household.finds("operation", 3);
    let look = |name: &str| {
        if is_window {
            session.picture(name)
        } else {
            look_at_all_sizes(page, name)
        }
    };
    click(page, "ledger-line")?;
    until_said(page, "held-changes", "Lake")?;
    look("held-changes")?;
    click(page, "unshared-show")?;
    until_said(page, "unshared-dialog", "The day before the operation")?;
    look("held-captions")?;
    click(page, "held-share-all")?;
    until_gone(page, "held-changes")
}
