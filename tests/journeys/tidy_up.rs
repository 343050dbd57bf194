//! A family drops ten years of photos on the window, and sorts them.

use std::path::{Path, PathBuf};
use std::time::Duration;

use harness::desktop::Failure;
use harness::library::Household;
use harness::poll;
use harness::session::{Kind, Preferences, UiSession};

use crate::looks::look_at_all_sizes;
use crate::steps::{click, named, open_page, until_drawn, until_gone, until_said};

pub(crate) fn mess(home: &Household, count: &str) -> PathBuf {
    let folder = home.folder("mess");
    home.json([
        "sample",
        "--mess",
        "--pixels",
        harness::size("9000", "170000"),
        "--count",
        count,
        "--to",
        &folder.to_string_lossy(),
    ]);
    folder.join("Photos")
}

/// Takes a picture once the visible photos are drawn, without the notices. The guide has some of these.
fn picture(session: &UiSession, name: &str) -> Result<(), Failure> {
    let script = "document.querySelector('[data-testid=notices] .close')?.click();
        const isVisible = (one) => one.getBoundingClientRect().top < innerHeight;
        const awaited = '.sketch, [data-testid=photo-tile]:not(:has(img.loaded)), [data-testid=notices] .close';
        return ![...document.querySelectorAll(awaited)].some(isVisible)
            && [...document.images].filter(isVisible).every((image) => image.complete)";
    if std::env::var_os("KINFOLIO_SHOTS").is_some() {
        session.page.until("the photos are drawn", || {
            Ok((session.page.eval(script)? == true).then_some(()))
        })?;
    }
    session.picture(name)
}

/// The pictures of the cards begin with `name`.
pub(crate) fn answer_all_cards(session: &UiSession, name: &str) -> Result<(), Failure> {
    let page = &session.page;
    loop {
        let top = page.wait(
            "[data-testid=tidy-card]:has(header .button:enabled), [data-testid=tidy-empty]",
        )?;
        if page.attribute(&top, "data-testid")? == "tidy-empty" {
            return Ok(());
        }
        picture(
            session,
            &format!("{name}-{}", page.attribute(&top, "data-card")?),
        )?;
        // That accepts all, or keeps all as it is where only a person can tell the date.
        let card = format!("[data-version='{}']", page.attribute(&top, "data-version")?);
        // The family keeps all its shots, so that a check of the folder finds each of them afterwards.
        let is_stacks = page.attribute(&top, "data-card")? == "stacks";
        let button = if is_stacks { "first" } else { "last" };
        page.click(&page.wait(&format!("{card} header .button:{button}-child:enabled"))?)?;
        page.wait(&format!("[data-testid=tidy]:not(:has({card}))"))?;
    }
}

#[test]
fn a_mess_is_sorted_and_safe_within_thirty_clicks() -> Result<(), Failure> {
    let home = Household::nowhere();
    // The manual's pictures show this name.
    home.run(["init", "--name", "The Millers", "--device", "Study PC"])
        .succeeded();
    let disk = harness::disk::other_disk();
    let patience = Duration::from_secs(600);
    home.json(["household", "--bucket", &disk.path().to_string_lossy()]);
    let source = mess(&home, harness::size("150", "2000"));
    let session = UiSession::at(Kind::Window, home, Preferences::default())?;
    let page = &session.page;
    page.wait(&named("import-button"))?;
    page.eval("window.clicks = 0; addEventListener('click', (event) => (window.clicks += event.isTrusted), true)")?;
    session.drop_files(std::slice::from_ref(&source))?;
    poll(patience, || page.all(&named("import-tidy")).ok()?.pop()).expect("the import ends");
    until_drawn(page)?;
    picture(&session, "tidy-receipt")?;
    click(page, "import-tidy")?;
    answer_all_cards(&session, "tidy")?;
    picture(&session, "tidy-empty")?;
    let clicks = page.eval("return window.clicks")?.as_u64().unwrap();
    println!("{clicks} clicks");
    assert!((5..=30).contains(&clicks));
    let is_safe = || {
        session
            .household
            .command(["check"])
            .arg(&source)
            .output()
            .unwrap()
            .status
            .success()
    };
    let is_backed_up =
        || (session.household.json(["search", "is:only-copy"])["total"] == 0).then_some(());
    poll(patience, is_backed_up).expect("the backup has all photos");
    assert!(is_safe());
    click(page, "import-disc")?;
    click(page, "import-close")?;
    for name in ["albums", "photos"] {
        open_page(page, name)?;
        page.wait("main img")?;
        picture(&session, &format!("tidy-{name}"))?;
    }
    click(page, "zoom-years")?;
    page.wait("[data-testid=month-cover] img")?;
    picture(&session, "tidy-years")?;
    click(page, "zoom-days")?;
    session.household.json([
        Path::new("export"),
        Path::new("--keep-updated"),
        Path::new("--to"),
        &session.household.folder("Sorted"),
    ]);
    open_page(page, "settings")?;
    until_said(page, "settings-updated", "Up to date")?;
    page.eval("document.querySelector('[data-testid=settings-updated]').scrollIntoView({ block: 'center' })")?;
    picture(&session, "tidy-updated")
}

#[test]
fn proposals_and_folders_fit_every_screen() -> Result<(), Failure> {
    let home = Household::found();
    home.json([
        Path::new("import"),
        &mess(&home, harness::size("40", "400")),
    ]);
    let session = UiSession::at(
        Kind::Browser,
        home,
        Preferences {
            dark: true,
            german: true,
        },
    )?;
    let page = &session.page;
    open_page(page, "tidy")?;
    page.wait(&named("proposal"))?;
    look_at_all_sizes(page, "tidy")?;
    loop {
        let card = page.wait("[data-testid=tidy-card]:has(header .button:enabled)")?;
        let name = page.attribute(&card, "data-card")?;
        if name == "folders" {
            break;
        }
        click(page, "tidy-skip")?;
        page.wait(&format!("[data-testid=tidy]:not(:has([data-card={name}]))"))?;
    }
    click(page, "proposal-look")?;
    page.click(&page.wait("[data-testid=proposed] input")?)?;
    look_at_all_sizes(page, "tidy-photos")?;
    click(page, "proposed-go")?;
    until_gone(page, "proposed")?;
    open_page(page, "folders")?;
    for path in ["Photos", "Photos/Scans"] {
        page.click(&page.wait(&format!("[data-path='{path}']"))?)?;
    }
    until_said(page, "folders-note", "12")?;
    look_at_all_sizes(page, "folders")?;

    // This household has no backup.
    open_page(page, "tidy")?;
    answer_all_cards(&session, "tidy-dark")?;
    look_at_all_sizes(page, "tidy-not-safe")?;
    click(page, "tidy-make-safe")?;
    page.wait(&named("household")).map(drop)
}
