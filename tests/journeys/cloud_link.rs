//! A link for a week through a real store, opened in another browser while every PC is off.

use std::fs;
use std::process::Command;

use harness::desktop::{ENTER, ESCAPE, Failure, Page, run};
use harness::emulator::{Cloud, Emulator};
use harness::house;
use harness::library::{Household, ran};
use harness::link_visitor::{LinkVisitor, fetch, upload_link};
use harness::session::{Chromium, Kind, Preferences, UiSession, devtools};
use harness::videos::{film, moves};
use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use crate::looks::look_at_all_sizes;
use crate::sharing::{import_panorama, until_end_is_noticed, until_sharp, visit};
use crate::steps::{click, ids, library_of, named, open_page, until_gone, until_said};

const ALBUM: &str = "Summer at the lake";
const CAPTION: &str = "The first swim";

fn sign_in(home: &Household, store: &Emulator) {
    let location = json!({ "bucket": store.url("home"), "credentials": store.credentials() });
    let _ = home
        .at_socket()
        .send("POST", "/api/v1/backup/prepare", &location)
        .is(200);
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
    click(page, "share-to-visitors")?;
    until_said(page, "cloud-estimate", "MB")?;
    look(page, "cloud-estimate")?;
    click(page, "cloud-create")?;
    page.wait(&named("cloud-text"))?;
    look(page, "cloud-ready")?;
    let link = page.eval("return document.querySelector('[data-testid=cloud-text]').value")?;
    let link = link.as_str().unwrap_or_default();
    check_appended_parameter(page, link)?;
    click(page, "link-done")?;
    check_stored_bytes(store);
    check_refusals(store, link);

    let (guest, _browser) = Chromium::open(preferences)?;
    let downloads = session.household.folder("Downloads");
    session.without_backend(|_| {
        visit(&guest, &link[..link.len() - 9], "cut")?;
        look(&guest, "cloud-cut")?;
        visit(&guest, &format!("{link}?fbclid=IwAR0"), "open")?;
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
    until_end_is_noticed(&guest, "gone")
}

/// Facebook adds `fbclid` to the query. The dialog warns of that exactly if the store then refuses the link.
fn check_appended_parameter(dialog: &Page, link: &str) -> Result<(), Failure> {
    let address = link.split('#').next().unwrap_or_default();
    let warns = !dialog.all(&named("cloud-fragile"))?.is_empty();
    let (status, _) = fetch(&format!("{address}&fbclid=IwAR0"));
    assert_eq!(status, if warns { 403 } else { 200 });
    Ok(())
}

/// Shares the only album through the store, in the size that the dialog has at first or in this one.
fn link_in_size(
    session: &UiSession,
    store: &Emulator,
    size: Option<&str>,
) -> Result<String, Failure> {
    let page = &session.page;
    sign_in(&session.household, store);
    session
        .household
        .json(["links", "bucket", &store.url("home")]);
    open_page(page, "albums")?;
    page.click(&page.wait("[data-testid=album-card] a")?)?;
    click(page, "album-share")?;
    click(page, "share-to-visitors")?;
    if let Some(size) = size {
        click(page, &format!("share-size-{size}"))?;
    }
    page.wait(&named("cloud-estimate"))?;
    click(page, "cloud-create")?;
    page.wait(&named("cloud-text"))?;
    let link = page.eval("return document.querySelector('[data-testid=cloud-text]').value")?;
    click(page, "link-done")?;
    Ok(link.as_str().unwrap_or_default().to_owned())
}

#[test]
fn a_panorama_is_sharp_through_a_cloud_link_that_a_renamed_album_still_has() -> Result<(), Failure>
{
    let store = Emulator::start(Cloud::Azure);
    let home = Household::found();
    import_panorama(&home, ALBUM)?;
    let session = UiSession::at(Kind::Browser, home, Preferences::default())?;
    let link = link_in_size(&session, &store, None)?;
    let page = &session.page;
    click(page, "label-menu")?;
    click(page, "label-rename")?;
    let name = page.wait(&named("label-name"))?;
    page.clear(&name)?;
    page.type_into(&name, &format!("Mountains{ENTER}"))?;
    until_gone(page, "label-name")?;
    until_said(page, "label-page", "Mountains")?;
    until_said(page, "album-share", "Shared")?;
    click(page, "album-share")?;
    until_said(page, "cloud-listed", "Mountains")?;

    visit(page, &link, "open")?;
    until_sharp(page)
}

/// No emulator has a daily limit, so the page's requests for its second and third copy get the answer of Backblaze.
const REFUSE_COPIES: &str = r"
    const send = window.fetch;
    window.isCapped = true;
    window.fetch = async (address, ...rest) => window.isCapped && /\/[46]\?/.test(address)
        ? new Response('<Error><Code>AccessDenied</Code></Error>', { status: 403 })
        : send(address, ...rest);
";

#[test]
fn a_download_has_the_chosen_size_and_names_what_the_provider_refused() -> Result<(), Failure> {
    let store = Emulator::start(Cloud::Azure);
    let home = library_of(3);
    home.json(["edit", "type:photo", "--add-album", ALBUM]);
    let session = UiSession::at(Kind::Browser, home, Preferences::default())?;
    let link = link_in_size(&session, &store, Some("small"))?;
    let downloads = session.household.folder("Downloads");
    let (guest, _browser) = Chromium::open(Preferences::default())?;
    let allowed = json!({ "behavior": "allow", "downloadPath": downloads });
    devtools(&guest, "Browser.setDownloadBehavior", &allowed)?;
    visit(&guest, &link, "open")?;
    until_pictures(&guest, 3)?;

    guest.eval(REFUSE_COPIES)?;
    click(&guest, "visit-download-all")?;
    until_said(&guest, "visit-notes", "2 photos are missing")?;
    until_said(&guest, "visit-count", "3 photos")?;
    look_at_all_sizes(&guest, "cloud-refused")?;
    let zip = downloads.join(format!("{ALBUM}.zip"));
    let unpack = |name: &str| run(Command::new("unzip").arg("-p").arg(&zip).arg(name));
    let missing = guest.until("the ZIP", || Ok(unpack("Missing photos.txt").ok()))?;
    assert_eq!(String::from_utf8_lossy(&missing).matches(".jpg").count(), 2);
    let copy = image::load_from_memory(&unpack("*.jpg")?).unwrap();
    assert_eq!(copy.width().max(copy.height()), 1280);

    fs::remove_file(&zip)?;
    guest.eval("window.isCapped = false")?;
    click(&guest, "visit-download-rest")?;
    let rest = guest.until("the second ZIP", || {
        Ok(run(Command::new("unzip").arg("-Z1").arg(&zip)).ok())
    })?;
    assert_eq!(String::from_utf8_lossy(&rest).lines().count(), 2);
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
