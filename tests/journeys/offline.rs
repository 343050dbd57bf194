//! A phone that keeps its photos, with every PC off.

mod new_certificate;

use std::fs;
use std::path::Path;

use harness::desktop::{Desktop, ESCAPE, Failure, Page};
use harness::house;
use harness::library::{Household, Node};
use harness::session::{
    Chromium, Kind, Preferences, UiSession, devtools, installation_errors, sign_in, trust,
};
use harness::tools::free_address;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::looks::faults;
use crate::steps::{
    TILES, click, ids, library_of, named, until_attribute, until_drawn, until_gone, until_said,
};

/// All that scripts can find in the browser's storage, without the app's own files.
const STORED: &str = "
    const found = [JSON.stringify(localStorage), JSON.stringify(sessionStorage), JSON.stringify(await indexedDB.databases())];
    for (const name of await caches.keys()) {
        found.push(name);
        if (name.startsWith('kinfolio-app-')) continue;
        for (const key of await (await caches.open(name)).keys()) {
            found.push(key.url, key.url.includes('offline-list') ? await (await caches.match(key))?.text() : '');
        }
    }
    for (const worker of await navigator.serviceWorker.getRegistrations()) found.push('worker for ' + worker.scope);
    return found.join('\\n');
";

/// A phone's browser, which can be closed and opened again.
struct Phone {
    page: Page,
    browser: Chromium,
    profile: TempDir,
    preferences: Preferences,
    /// Where it reaches whichever PC is on.
    address: String,
}

impl Phone {
    fn new(preferences: Preferences) -> Result<Self, Failure> {
        let profile = TempDir::new()?;
        let (page, browser) = Chromium::on_phone(profile.path(), preferences)?;
        let address = free_address();
        Ok(Self {
            page,
            browser,
            profile,
            preferences,
            address,
        })
    }

    fn origin(&self) -> String {
        format!("https://{}", self.address)
    }

    fn pc(&self, home: &Household) -> Node {
        home.serve_with([("KINFOLIO_PHONES".to_owned(), self.address.clone())])
    }

    /// Closes the browser, and does something before it starts again.
    fn restart(
        self,
        meanwhile: impl FnOnce(&Path) -> Result<(), Failure>,
    ) -> Result<Self, Failure> {
        self.browser.close(&self.page)?;
        meanwhile(self.profile.path())?;
        let (page, browser) = Chromium::on_phone(self.profile.path(), self.preferences)?;
        Ok(Self {
            page,
            browser,
            ..self
        })
    }

    fn open(&self, path: &str) -> Result<(), Failure> {
        self.page.go("about:blank")?;
        self.page.go(&format!("{}{path}", self.origin()))
    }

    /// Adds it as a family member's phone, and returns the path in its code.
    fn connect(home: &Household) -> String {
        home.json(["phones", "on"]);
        let new = json!({ "name": "Kitchen", "family": true });
        let added = home.at_socket().send("POST", "/api/v1/phones", &new).json();
        format!("/phone#{}", added["token"].as_str().unwrap_or_default())
    }

    /// Installs the household's certificate in the phone's settings.
    fn trusting(self, pc: &Node) -> Result<Self, Failure> {
        let certificate = pc.client().get("/kinfolio-ca.crt").is(200).body;
        self.restart(|profile| {
            fs::write(profile.join("kinfolio-ca.crt"), certificate)?;
            trust(profile, &profile.join("kinfolio-ca.crt"))
        })
    }

    fn go_on_after_warning(&self) -> Result<(), Failure> {
        self.page.click(&self.page.wait("#details-button")?)?;
        self.page.click(&self.page.wait("#proceed-link")?)
    }

    fn look(&self, name: &str) -> Result<(), Failure> {
        let theme = if self.preferences.dark {
            "dark"
        } else {
            "light"
        };
        self.page.picture(&format!("offline-{name}-{theme}"))?;
        assert_eq!(faults(&self.page)?, [""; 0], "{name}");
        Ok(())
    }
}

fn stored(page: &Page) -> Result<String, Failure> {
    // A page that is loaded again meanwhile has no answer.
    let script = format!("return (async () => {{ {STORED} }})().catch(() => null)");
    page.until("the storage", || {
        Ok(page
            .eval(&script)
            .ok()
            .and_then(|found| found.as_str().map(str::to_owned)))
    })
}

fn until_stored(page: &Page, what: &str, holds: impl Fn(&str) -> bool) -> Result<(), Failure> {
    page.until(what, || Ok(holds(&stored(page)?).then_some(())))
}

/// Opens the settings, and waits until nothing more is being stored. Returns how many previews are missing.
fn until_updated(page: &Page) -> Result<u64, Failure> {
    page.eval("location.hash = '#/settings'")?;
    let status = until_attribute(page, &named("offline-status"), "data-updating", "false")?;
    Ok(page
        .attribute(&status, "data-missing")?
        .parse()
        .unwrap_or(u64::MAX))
}

/// Scrolls to the end of the timeline, and opens a photo there. Returns the longest edge of its picture.
fn open_at_the_end(page: &Page, id: &str) -> Result<Value, Failure> {
    until_drawn(page)?;
    let tile = format!("{TILES}[data-photo-id='{id}']");
    page.until("the oldest photo", || {
        page.eval("document.querySelector('[data-testid=timeline]').scrollTop = 1e9")?;
        Ok(page.all(&format!("{tile} img[data-loaded=true]"))?.pop())
    })?;
    page.eval(&format!("document.querySelector({tile:?}).click()"))?;
    page.wait("[data-testid=viewer-image][data-loaded=true]")?;
    page.eval("const { naturalWidth, naturalHeight } = document.querySelector('[data-testid=viewer-image]'); return Math.max(naturalWidth, naturalHeight)")
}

/// Whether a file of the browser's caches names this photo.
fn is_on_disk(profile: &Path, id: &str) -> bool {
    let files = walkdir::WalkDir::new(profile).into_iter().flatten();
    let mut of_caches = files.filter(|file| file.path().to_string_lossy().contains("Cache"));
    of_caches.any(|file| {
        String::from_utf8_lossy(&fs::read(file.path()).unwrap_or_default()).contains(id)
    })
}

#[test]
fn a_phone_shows_its_photos_with_every_pc_off_and_drops_what_it_must_not_keep()
-> Result<(), Failure> {
    keep_and_drop(Preferences::default())
}

#[test]
fn soak_a_phone_keeps_its_photos_in_german_and_dark() -> Result<(), Failure> {
    keep_and_drop(Preferences {
        german: true,
        dark: true,
    })
}

fn keep_and_drop(preferences: Preferences) -> Result<(), Failure> {
    let home = library_of(120);
    let all = ids(&home);
    let [newest, never_shown, oldest, favourite] = [0, 5, 119, 118].map(|at| all[at].as_str());
    home.json(["edit", newest, &all[60], "--add-album", "Lake"]);
    home.json(["edit", favourite, "--favorite", "on"]);
    home.json(["edit", never_shown, "--hide", "on"]);
    let phone = Phone::new(preferences)?;
    let pc = phone.pc(&home);

    // At first the person only clicks the warning away. The app works, and stores nothing.
    let code = Phone::connect(&home);
    house::settle();
    phone.open(&code)?;
    phone.go_on_after_warning()?;
    until_drawn(&phone.page)?;
    phone.page.wait(&named("offline-offer"))?;
    phone.look("offer")?;
    assert!(!stored(&phone.page)?.contains("kinfolio-"));
    click(&phone.page, "offline-offer-go")?;
    until_attribute(&phone.page, &named("trust-guide"), "data-trusted", "false")?;
    phone.look("android")?;
    click(&phone.page, "trust-iphone")?;
    phone.look("iphone")?;

    let phone = phone.trusting(&pc)?;
    phone.open("/phone?send&keep")?;
    until_attribute(&phone.page, &named("trust-guide"), "data-trusted", "true")?;
    phone.look("trusted")?;
    click(&phone.page, "trust-done")?;
    until_drawn(&phone.page)?;
    assert_eq!(installation_errors(&phone.page)?, [""; 0]);
    assert_eq!(until_updated(&phone.page)?, 0);
    phone.look("settings")?;
    assert!(!stored(&phone.page)?.contains(never_shown));

    // A PC that sleeps closes no connection.
    pc.signal("STOP");
    click(&phone.page, "page-favorites")?;
    phone
        .page
        .wait(&format!("{TILES}[data-photo-id='{favourite}']"))?;
    pc.kill();
    let phone = phone.restart(|profile| {
        assert!(is_on_disk(profile, newest));
        Ok(())
    })?;
    phone.open("/")?;
    phone.page.wait(&named("away-line"))?;
    until_drawn(&phone.page)?;
    phone.look("photos")?;
    assert_eq!(open_at_the_end(&phone.page, oldest)?, 256);
    phone.page.press(&[ESCAPE])?;
    until_gone(&phone.page, "viewer")?;
    assert!(open_at_the_end(&phone.page, favourite)?.as_u64() > Some(256));
    phone.page.eval("location.reload()")?;
    phone.page.wait(&named("away-line"))?;
    phone
        .page
        .wait("[data-testid=viewer-image][data-loaded=true]")?;
    phone.look("viewer")?;
    send_the_open_photo(&phone)?;
    browse_without_pc(&phone)?;

    // The photo is hidden while the browser is closed.
    home.json(["edit", newest, "--hide", "on"]);
    let phone = phone.restart(|_| Ok(()))?;
    let pc = phone.pc(&home);
    house::settle();
    phone.open("/")?;
    until_stored(&phone.page, "the hidden photo is dropped", |all| {
        !all.contains(newest) && all.contains("contents")
    })?;
    // This one is hidden while the app is open.
    home.json(["edit", favourite, "--hide", "on"]);
    until_stored(&phone.page, "the next one is dropped", |all| {
        !all.contains(favourite) && all.contains("contents")
    })?;
    pc.terminate();
    phone.page.wait(&named("away-line"))?;
    let phone = phone.restart(|profile| {
        assert_eq!(
            [newest, favourite, oldest].map(|id| is_on_disk(profile, id)),
            [false, false, true]
        );
        Ok(())
    })?;

    let _pc = phone.pc(&home);
    home.run(["tokens", "revoke", "Kitchen"]).succeeded();
    house::settle();
    phone.open("/")?;
    phone.page.wait("[data-testid=phone][data-phase=unknown]")?;
    let left = stored(&phone.page)?;
    assert!(
        !left.contains("kinfolio-") && !left.contains("worker"),
        "{left}"
    );
    phone.restart(|profile| {
        assert!(!is_on_disk(profile, oldest));
        Ok(())
    })?;
    Ok(())
}

/// Chromium on Linux has no list of apps to send with, so the page gets one that only keeps the files.
fn send_the_open_photo(phone: &Phone) -> Result<(), Failure> {
    let page = &phone.page;
    page.eval("navigator.canShare = () => true; navigator.share = async ({ files }) => { window.sent = files.map((file) => [file.type, file.size > 1000]) }")?;
    click(page, "viewer-share")?;
    page.wait(&named("share-away"))?;
    phone.look("share")?;
    click(page, "share-send")?;
    until_gone(page, "share-send")?;
    assert_eq!(
        page.eval("return window.sent")?,
        json!([["image/jpeg", true]])
    );
    assert!(page.all(&named("viewer-trash"))?.is_empty());
    click(page, "viewer-close")
}

fn browse_without_pc(phone: &Phone) -> Result<(), Failure> {
    let page = &phone.page;
    let until_tiles = |grid: &str, count: usize| {
        let drawn = format!("{} {TILES}:has(img[data-loaded=true])", named(grid));
        page.until(&drawn, || {
            Ok((page.all(&drawn)?.len() == count).then_some(()))
        })
    };
    click(page, "page-albums")?;
    page.wait(&named("album-cover"))?;
    phone.look("albums")?;
    click(page, "album-cover")?;
    until_tiles("label-photos", 2)?;
    phone.look("album")?;
    page.eval(&format!("document.querySelector({TILES:?}).dispatchEvent(new MouseEvent('click', {{ ctrlKey: true, bubbles: true }}))"))?;
    for button in ["bulk-all", "bulk-share", "share-send"] {
        click(page, button)?;
    }
    until_gone(page, "share-send")?;
    assert_eq!(page.eval("return window.sent.length")?, 2);
    click(page, "bulk-close")?;
    click(page, "page-favorites")?;
    until_tiles("favorites-photos", 1)?;
    click(page, "page-people")?;
    page.wait(&named("needs-pc"))?;
    phone.look("needs-pc")
}

#[test]
fn a_phone_says_when_its_storage_is_too_small_full_or_cleared() -> Result<(), Failure> {
    let home = library_of(120);
    let phone = Phone::new(Preferences::default())?;
    let pc = phone.pc(&home);
    let code = Phone::connect(&home);
    house::settle();
    let phone = phone.trusting(&pc)?;
    let page = &phone.page;
    let usage = || {
        Ok::<_, Failure>(
            page.eval("return navigator.storage.estimate().then(({ usage }) => usage)")?
                .as_u64()
                .unwrap_or_default(),
        )
    };
    phone.open(&code)?;
    until_drawn(page)?;
    assert_eq!(until_updated(page)?, 0);
    let whole = usage()?;

    // The app counts 5 MB for itself.
    page.eval("localStorage['kinfolio.offline'] = JSON.stringify({ bytes: 5_300_000 })")?;
    phone.open("/#/settings")?;
    until_said(page, "offline-status", "older photos do not fit")?;
    let small = usage()?;
    assert!(small <= 5_300_000 && small < whole, "{small} of {whole}");

    let quota = |size: Option<u64>| {
        let mut limit = json!({ "origin": phone.origin() });
        size.into_iter()
            .for_each(|size| limit["quotaSize"] = size.into());
        devtools(page, "Storage.overrideQuotaForOrigin", &limit)
    };
    quota(Some(small + 20_000))?;
    page.eval("localStorage['kinfolio.offline'] = '{}'")?;
    phone.open("/#/settings")?;
    until_said(page, "offline-status", "storage of this device is full")?;
    let newest = ids(&home).remove(0);
    home.json(["edit", &newest, "--hide", "on"]);
    until_stored(page, "the hidden photo is dropped", |all| {
        !all.contains(&newest) && all.contains("contents")
    })?;

    quota(None)?;
    page.go("about:blank")?;
    let caches = json!({ "origin": phone.origin(), "storageTypes": "cache_storage" });
    devtools(page, "Storage.clearDataForOrigin", &caches)?;
    phone.open("/")?;
    page.until("a notice", || {
        let said =
            page.eval("return document.body.innerText.includes('has deleted the photos')")?;
        Ok((said == true).then_some(()))
    })?;
    assert_eq!(until_updated(page)?, 0);
    until_stored(page, "the app is stored again", |all| {
        all.contains("kinfolio-app-")
    })
}

/// An address on loopback counts as secure, so this needs no certificate.
#[test]
fn webkit_stores_nothing_until_it_is_asked_and_then_works_without_the_pc() -> Result<(), Failure> {
    let home = library_of(120);
    let all = ids(&home);
    let pc = home.serve();
    let (address, origin) = (pc.address.clone(), format!("http://{}/", pc.address));
    let desktop = Desktop::start()?;
    let browser = desktop.browser()?;
    let page = &browser.page;
    page.go(&origin)?;
    sign_in(page, pc.token())?;
    until_drawn(page)?;
    page.eval("location.hash = '#/settings'")?;
    page.wait(&named("offline-keep"))?;
    let before = stored(page)?;
    assert!(
        !before.contains("kinfolio-") && !before.contains("worker"),
        "{before}"
    );
    page.eval("document.querySelector('[data-testid=offline-keep]').click()")?;
    assert_eq!(until_updated(page)?, 0);

    page.go("about:blank")?;
    pc.terminate();
    page.go(&origin)?;
    page.wait(&named("away-line"))?;
    assert_eq!(open_at_the_end(page, &all[119])?, 256);
    page.picture("offline-webkit")?;
    // A browser that is closed just after the first update has the copy, but not yet the note of its time.
    page.eval("localStorage.removeItem('kinfolio.offline.as-of')")?;
    page.go("about:blank")?;
    page.go(&origin)?;
    until_said(page, "away-line", "stored photos")?;

    home.json(["edit", &all[0], "--hide", "on"]);
    let _pc = home.serve_api(&address);
    until_gone(page, "away-line")?;
    until_stored(page, "the hidden photo is dropped", |stored| {
        !stored.contains(&all[0]) && stored.contains(&all[1])
    })
}

#[test]
fn another_tab_does_not_store_the_photos_again_after_they_were_deleted() -> Result<(), Failure> {
    let session = UiSession::at(Kind::FullBrowser, library_of(3), Preferences::default())?;
    let (page, home) = (&session.page, &session.household);
    let toggle = || {
        page.wait(&named("offline-keep"))?;
        page.eval("document.querySelector('[data-testid=offline-keep]').click()")
    };
    page.eval("location.hash = '#/settings'")?;
    toggle()?;
    assert_eq!(until_updated(page)?, 0);
    page.eval("window.other = open(location.href)")?;
    let in_other = |script: &str| {
        page.until(script, || {
            Ok((page.eval(&format!("return {script}"))? == true).then_some(()))
        })
    };
    in_other(
        "other.document.querySelector('[data-testid=offline-status]')?.dataset.updating === 'false'",
    )?;

    toggle()?;
    in_other("!other.document.querySelector('[data-testid=offline-keep]').checked")?;
    home.json(["edit", &ids(home)[0], "--trash", "on"]);
    in_other("other.document.querySelector('[data-testid=photo-count]').dataset.count === '2'")?;
    until_stored(page, "nothing is stored", |all| {
        !all.contains("kinfolio-") && !all.contains("worker")
    })
}
