//! Sending an album, and opening its link in another browser.

use std::fs;

use harness::desktop::{ENTER, Failure, Page};
use harness::library::Household;
use harness::pictures::{put, sidecar};
use harness::session::{Chromium, Kind, Preferences, UiSession};

use crate::looks::look_at_all_sizes;
use crate::steps::{
    click, ids, library_of, named, open_page, until_attribute, until_found, until_gone, until_said,
};

crate::in_window_and_browser! {
    same: a_caption_from_another_program_waits_until_a_parent_applies_it;
}

const PASSWORD: &str = "blue lake 1965";

fn visit(page: &Page, link: &str, phase: &str) -> Result<(), Failure> {
    page.go("about:blank")?;
    page.go(link)?;
    until_attribute(page, &named("visit"), "data-phase", phase).map(drop)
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
    let look = |page, name: &str| {
        look_at_all_sizes(
            page,
            &format!("{name}-{}", if preferences.dark { "dark" } else { "light" }),
        )
    };
    open_page(page, "albums")?;
    click(page, "album-cover")?;
    click(page, "album-share")?;
    page.wait(&named("link-unreachable"))?;
    look(page, "link-unreachable")?;
    click(page, "link-files")?;
    page.wait(&named("share-save"))?;
    look(page, "share")?;
    page.press(&[harness::desktop::ESCAPE])?;
    until_gone(page, "share-save")?;
    click(page, "label-menu")?;
    click(page, "label-export")?;
    until_said(page, "ask-export", "ZIP")?;
    look(page, "download-all")?;
    page.press(&[harness::desktop::ESCAPE])?;
    until_gone(page, "ask-export")?;

    let address = format!("http://{}", session.address().unwrap_or_default());
    home.run(["household", "--public-address", &address])
        .succeeded();
    click(page, "album-share")?;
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

    merge_with_private_album(&session, &all[0], || look(page, "link-consent"))?;
    click(page, "album-share")?;
    click(page, "link-revoke")?;
    until_gone(page, "link-listed")?;
    visit(&other, link, "gone")?;
    look(&other, "visit-gone")?;
    let brief = home.json(["links", "add", "Home", "--expires", "1s"]);
    page.until("its end", || {
        Ok((home.json(["links"])["links"][0]["expired"] == true).then_some(()))
    })?;
    visit(&other, brief["url"].as_str().unwrap_or_default(), "expired")
}

/// Merges the open album into one with this photo. The app asks, and is first told no.
fn merge_with_private_album(
    session: &UiSession,
    id: &str,
    look: impl Fn() -> Result<(), Failure>,
) -> Result<(), Failure> {
    let page = &session.page;
    let home = &session.household;
    home.run(["edit", id, "--add-album", "Home"]).succeeded();
    click(page, "label-menu")?;
    click(page, "label-rename")?;
    let name = page.wait(&named("label-name"))?;
    page.clear(&name)?;
    page.type_into(&name, &format!("Home{ENTER}"))?;
    until_said(page, "link-consent", "Lake")?;
    look()?;
    click(page, "link-consent-cancel")?;
    page.wait("[role=alert].fault")?;
    until_found(session, "album:Home", 1)?;
    page.type_into(&name, ENTER)?;
    click(page, "link-consent-go")?;
    until_gone(page, "label-name")?;
    until_said(page, "label-page", "Home")?;
    until_found(session, "album:Home", 8).map(drop)
}

fn a_caption_from_another_program_waits_until_a_parent_applies_it(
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
    click(page, "ledger-line")?;
    until_said(page, "held-changes", "The day before the operation")?;
    if is_window {
        session.picture("held-changes")?;
    } else {
        look_at_all_sizes(page, "held-changes")?;
    }
    click(page, "held-apply-all")?;
    until_gone(page, "held-changes")?;
    session.household.finds("operation", 3);
    Ok(())
}
