//! A link for a week through a real store, opened in another browser while every PC is off.

use std::fs;
use std::process::Command;

use harness::desktop::{ESCAPE, Failure, Page, run};
use harness::emulator::{Cloud, Emulator};
use harness::house;
use harness::library::{Household, ran};
use harness::link_visitor::{LinkVisitor, fetch, upload_link};
use harness::session::{Chromium, Kind, Preferences, UiSession, devtools};
use harness::videos::{film, moves};
use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use crate::looks::look_at_all_sizes;
use crate::steps::{
    click, ids, library_of, named, open_page, until_attribute, until_gone, until_said,
};

const ALBUM: &str = "Summer at the lake";
const CAPTION: &str = "The first swim";

fn sign_in(home: &Household, store: &Emulator) {
    let location = json!({ "bucket": store.url("home"), "credentials": store.credentials() });
    let _ = home
        .at_socket()
        .send("POST", "/api/v1/backup/prepare", &location)
        .is(200);
}

fn visit(page: &Page, link: &str, phase: &str) -> Result<(), Failure> {
    page.go("about:blank")?;
    page.go(link)?;
    until_attribute(page, &named("visit"), "data-phase", phase).map(drop)
}

fn until_pictures(page: &Page, count: usize) -> Result<(), Failure> {
    let drawn = "return [...document.querySelectorAll('[data-testid=visit-photo]')].map((tile) => tile.querySelector('img')?.naturalWidth > 0)";
    page.until(&format!("{count} pictures"), || {
        Ok((page.eval(drawn)? == json!(vec![true; count])).then_some(()))
    })
}

#[test]
fn a_link_through_minio_opens_with_every_pc_off() -> Result<(), Failure> {
    Emulator::minio().map_or(Ok(()), |store| {
        send_and_visit(&store, Preferences::default())
    })
}

#[test]
fn a_link_through_azurite_opens_with_every_pc_off_in_german() -> Result<(), Failure> {
    send_and_visit(
        &Emulator::start(Cloud::Azure),
        Preferences {
            german: true,
            dark: true,
        },
    )
}

fn send_and_visit(store: &Emulator, preferences: Preferences) -> Result<(), Failure> {
    let look = |page: &Page, name: &str| {
        look_at_all_sizes(
            page,
            &format!("{name}-{}", if preferences.dark { "dark" } else { "light" }),
        )
    };
    let home = library_of(6);
    let all = ids(&home);
    let video = home.folder("swimming.mp4");
    film(&video, &["-c:v", "libx264", "-pix_fmt", "yuv420p"]);
    ran(home.command(["import", "--album", ALBUM]).arg(video)).succeeded();
    for id in &all[1..] {
        home.json(["edit", id, "--add-album", ALBUM, "--caption", CAPTION]);
    }
    let mut session = UiSession::at(Kind::Browser, home, preferences)?;
    sign_in(&session.household, store);
    session.household.json([
        "household",
        "--bucket",
        &store.url("home"),
        "--encrypt-bucket",
        "yes",
    ]);
    let page = &session.page;
    open_page(page, "albums")?;
    click(page, "album-cover")?;
    click(page, "album-share")?;
    until_said(page, "cloud-estimate", "MB")?;
    look(page, "cloud-estimate")?;
    click(page, "cloud-create")?;
    page.wait(&named("cloud-text"))?;
    look(page, "cloud-ready")?;
    let link = page.eval("return document.querySelector('[data-testid=cloud-text]').value")?;
    let link = link.as_str().unwrap_or_default();
    click(page, "link-done")?;
    check_stored_bytes(store);
    check_refusals(store, link);

    let (guest, _browser) = Chromium::open(preferences)?;
    let downloads = session.household.folder("Downloads");
    session.without_backend(|_| {
        visit(&guest, &link[..link.len() - 9], "cut")?;
        look(&guest, "cloud-cut")?;
        visit(&guest, &format!("{link})."), "open")?;
        until_pictures(&guest, 6)?;
        until_said(
            &guest,
            "visit-count",
            if preferences.german {
                "6 Fotos"
            } else {
                "6 photos"
            },
        )?;
        look(&guest, "cloud-visit")?;
        watch(&guest)?;

        devtools(
            &guest,
            "Browser.setDownloadBehavior",
            &json!({ "behavior": "allow", "downloadPath": downloads }),
        )?;
        click(&guest, "visit-download-all")?;
        let zip = downloads.join(format!("{ALBUM}.zip"));
        guest.until("the ZIP", || {
            Ok(run(Command::new("unzip").arg("-tq").arg(&zip)).ok())
        })?;
        assert_eq!(
            String::from_utf8_lossy(&run(Command::new("unzip").arg("-Z1").arg(&zip))?)
                .lines()
                .count(),
            6
        );
        Ok(())
    })?;

    session.household.json(["edit", &all[1], "--hide", "on"]);
    house::settle();
    visit(&guest, link, "open")?;
    until_pictures(&guest, 5)?;
    let page = &session.page;
    until_gone(page, "offline-banner")?;
    open_page(page, "settings")?;
    page.wait(&named("cloud-listed"))?;
    page.eval("document.querySelector('[data-testid=settings-links]').scrollIntoView()")?;
    page.picture("cloud-settings")?;
    click(page, "cloud-revoke")?;
    until_gone(page, "cloud-listed")?;
    assert!(LinkVisitor::open(link).is_none());
    Ok(())
}

/// Starts the slideshow, and then plays the video, which is the newest.
fn watch(guest: &Page) -> Result<(), Failure> {
    click(guest, "visit-play")?;
    guest.wait(&named("visit-picture"))?;
    until_said(guest, "visit-lightbox", CAPTION)?;
    guest.press(&[ESCAPE])?;
    until_gone(guest, "visit-lightbox")?;
    guest.click(&guest.wait("[data-testid=visit-photo]:has(svg)")?)?;
    guest.wait("video")?;
    moves(guest)?;
    click(guest, "visit-close")?;
    until_gone(guest, "visit-lightbox")
}

/// Neither the content nor the name of any file that the store has written shows a picture or a name.
fn check_stored_bytes(store: &Emulator) {
    let mut total = 0;
    for file in walkdir::WalkDir::new(store.folder()).into_iter().flatten() {
        let bytes = fs::read(file.path()).unwrap_or_default();
        total += bytes.len();
        let text =
            String::from_utf8_lossy(&[file.path().as_os_str().as_encoded_bytes(), &bytes].concat())
                .into_owned();
        for telling in [
            ALBUM, CAPTION, "swimming", "IMG_20", "JFIF\0", "Exif\0\0", "ftypisom",
        ] {
            assert!(!text.contains(telling), "{telling:?} in {file:?}");
        }
    }
    assert!(
        total > 1_000_000,
        "the store has written only {total} bytes"
    );
}

/// The store itself refuses an old signature, and the link's signature for anything but its page.
fn check_refusals(store: &Emulator, link: &str) {
    let address = link.split('#').next().unwrap_or_default();
    let (page, signature) = address.split_once('?').unwrap_or_default();
    let (backup, _) = page.split_once("/links/").unwrap_or_default();
    let (bucket, _) = backup.rsplit_once('/').unwrap_or_default();
    assert_eq!(fetch(address).0, 200);
    for changed in [
        page.to_owned(),
        address.replace("index.html", "1"),
        format!("{backup}/kinfolio.json?{signature}"),
        format!("{bucket}?restype=container&comp=list&{signature}"),
    ] {
        assert_eq!(fetch(&changed).0, 403, "{changed}");
    }

    let days_ago = |days: i64| Timestamp::now() - SignedDuration::from_hours(24 * days);
    assert_eq!(
        [6, 8].map(|days| fetch(&store.signed_for_a_week(address, days_ago(days))).0),
        [200, 403]
    );
    // The link's own signature is such a one, and its end cannot be changed.
    let value = |name: &str| {
        signature
            .split('&')
            .find_map(|field| field.strip_prefix(name))
    };
    let (seconds, later) = if let Some(seconds) = value("X-Amz-Expires=") {
        (
            seconds.parse().unwrap_or(0),
            address.replace(&format!("={seconds}&"), "=604000&"),
        )
    } else {
        let end = value("se=").unwrap_or_default().replace("%3A", ":");
        let end: Timestamp = end.parse().unwrap_or_default();
        (
            end.duration_since(Timestamp::now()).as_secs(),
            address.replace("se=20", "se=21"),
        )
    };
    assert!((600_000..=604_800).contains(&seconds), "{seconds}");
    assert_eq!(fetch(&later).0, 403);
}

#[test]
fn a_pc_with_a_wrong_clock_makes_no_link() {
    for store in [Emulator::minio(), Some(Emulator::start(Cloud::Azure))]
        .iter()
        .flatten()
    {
        let home = library_of(1);
        let node = home.serve();
        sign_in(&home, store);
        home.json(["links", "bucket", &store.url("home")]);
        node.terminate();
        let Some(node) = home.serve_at_time(house::now_ms() / 1000 + 3 * 86_400) else {
            return;
        };
        let refused = upload_link(&node.client(), &json!({ "ids": ids(&home) })).unwrap_err();
        assert!(
            refused["detail"].as_str().unwrap().contains("clock"),
            "{refused}"
        );
    }
}

#[test]
fn a_restore_does_not_mind_the_files_of_a_link() {
    let store = Emulator::start(Cloud::Azure);
    let bucket = store.url("home");
    let home = library_of(2);
    let node = home.serve_with(store.variables());
    home.json(["household", "--bucket", &bucket]);
    home.finds("is:safe", 2);
    home.json(["edit", &ids(&home)[0], "--add-album", ALBUM]);
    let link = home
        .run(["links", "add", ALBUM, "--cloud"])
        .succeeded()
        .stdout;
    let key = home.recovery_key();
    node.terminate();

    let restored = Household::nowhere();
    let mut restore = restored.command(["restore", "--read-only", &bucket, "--key"]);
    ran(restore.arg(&key).envs(store.variables())).succeeded();
    assert_eq!(ids(&restored).len(), 2);
    assert_eq!(LinkVisitor::open(link.trim()).unwrap().sees(), [true]);
}
