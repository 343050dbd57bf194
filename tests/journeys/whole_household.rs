//! From the first start to sorted photos, a backup, a second PC and a phone. Nobody types or pastes a code.

use std::time::Duration;

use harness::desktop::{Failure, Page};
use harness::library::Household;
use harness::poll;
use harness::session::{Chromium, Preferences, UiSession, network, touch_screen};

use crate::backup::fill;
use crate::steps::{click, named, until_attribute, until_drawn, until_said};
use crate::tidy_up::{answer_all_cards, mess};

const CLICKS_MAX: u64 = 28;
/// How many of them the second PC and the phone may take, on both PCs together.
const DEVICE_CLICKS_MAX: u64 = 8;
const SLOW_TIMEOUT: Duration = Duration::from_secs(600);

/// Counts presses of the mouse button, because a click on a label makes two `click` events.
const COUNT_CLICKS: &str = "window.clicks = 0;
    addEventListener('mousedown', (event) => (window.clicks += event.isTrusted), true)";

#[test]
fn a_family_is_sorted_safe_and_connected_within_28_clicks() -> Result<(), Failure> {
    let home = Household::nowhere();
    let peer = home.peer_address().to_owned();
    let first = first_start(home, "KINFOLIO_PEER", &peer)?;
    let page = &first.page;
    fill(page, "household", "The Millers")?;
    fill(page, "device", "Study PC")?;
    page.click(&page.wait("[data-testid=first-start] button[type=submit]")?)?;
    page.wait(&named("empty-library"))?;

    sort(&first)?;
    let disk = harness::disk::other_disk();
    back_up(&first, &disk.path().to_string_lossy())?;
    let until_safe = clicks(page)?;

    // Nothing is announced on loopback, so the new PC is told where to look.
    let ledger = first.household.ask_node("/api/v1/ledger");
    let inviter = format!("{}@{peer}", ledger["device"]["id"].as_str().unwrap());
    let second = first_start(Household::nowhere(), "KINFOLIO_NEARBY", &inviter)?;
    add_computer(&first, &second)?;
    add_phone(&first)?;

    let all = clicks(page)? + clicks(&second.page)?;
    println!("{all} clicks, {until_safe} of them until the photos were sorted and safe");
    assert!(all <= CLICKS_MAX, "{all} clicks");
    assert!((1..=DEVICE_CLICKS_MAX).contains(&(all - until_safe)));

    click(page, "phone-done")?;
    until_said(page, "phone-card", "Has not sent photos yet")?;
    assert_eq!(page.all(&named("device-card"))?.len(), 2);
    first.picture("whole-household")
}

/// Opens the window of a PC without a library, and begins to count its clicks.
fn first_start(home: Household, variable: &str, value: &str) -> Result<UiSession, Failure> {
    let variables = [(variable.to_owned(), value.to_owned())];
    let session = UiSession::at_a_window_with(home, Preferences::default(), &variables)?;
    session.page.wait(&named("first-start"))?;
    session.page.eval(COUNT_CLICKS)?;
    Ok(session)
}

fn clicks(page: &Page) -> Result<u64, Failure> {
    Ok(page
        .eval("return window.clicks")?
        .as_u64()
        .expect("the clicks are counted"))
}

fn sort(session: &UiSession) -> Result<(), Failure> {
    let page = &session.page;
    session.drop_files(&[mess(&session.household, harness::size("150", "2000"))])?;
    poll(SLOW_TIMEOUT, || page.all(&named("import-tidy")).ok()?.pop()).expect("the import ends");
    click(page, "import-tidy")?;
    answer_all_cards(session, "whole-tidy")
}

fn back_up(session: &UiSession, disk: &str) -> Result<(), Failure> {
    let page = &session.page;
    click(page, "tidy-make-safe")?;
    click(page, "risk-remedy")?;
    until_said(page, "location-again", "again")?;
    page.click(&page.wait("input[name=has-key]")?)?;
    fill(page, "bucket", disk)?;
    click(page, "bucket-save")?;
    until_said(page, "bucket-after", "Backing up to")?;
    click(page, "bucket-done")?;
    let is_safe =
        || (session.household.json(["search", "is:only-copy"])["total"] == 0).then_some(());
    poll(SLOW_TIMEOUT, is_safe).expect("the backup has all photos");
    until_attribute(page, &named("ledger-line"), "data-tone", "good").map(drop)
}

fn add_computer(first: &UiSession, second: &UiSession) -> Result<(), Failure> {
    let (here, there) = (&first.page, &second.page);
    click(here, "add-device")?;
    click(here, "add-computer")?;
    here.wait(&named("invitation-open"))?;
    first.picture("add-computer")?;

    there.click(&there.wait("label:has([data-testid=door-join])")?)?;
    // Two real PCs suggest different names.
    fill(there, "device", "Laptop")?;
    until_said(there, "nearby-device", "The Millers")?;
    second.picture("nearby")?;
    click(there, "nearby-device")?;

    let words = |page: &Page| page.attribute(&page.wait(&named("check-words"))?, "data-words");
    assert_eq!(words(here)?, words(there)?, "both show the same words");
    second.picture("nearby-words")?;
    there.click(&there.wait("[data-testid=join-same]:enabled")?)?;
    there.wait(&named("join-there"))?;
    let devices = first.household.json(["devices"])["devices"].clone();
    assert_eq!(
        devices.as_array().map(Vec::len),
        Some(1),
        "one confirmation is not enough"
    );
    here.click(&here.wait("[data-testid=invite-same]:enabled")?)?;
    here.wait(&named("invitation-joined"))?;
    until_drawn(there)
}

fn add_phone(session: &UiSession) -> Result<(), Failure> {
    let page = &session.page;
    click(page, "add-phone")?;
    click(page, "phone-family")?;
    page.wait("[data-testid=add-device-dialog] img")?;
    session.picture("add-phone")?;

    // The camera reads the same link from the code.
    let link = page.eval("return document.querySelector('[data-testid=phone-text]').value")?;
    let (phone, _browser) = Chromium::open(Preferences::default())?;
    touch_screen(&phone, 390, 844)?;
    network(&phone, false, -1)?;
    phone.go(link.as_str().unwrap_or_default())?;
    until_drawn(&phone)
}
