//! Connecting a phone, and sending photos from its browser.

use std::fs;
use std::time::Instant;

use harness::desktop::Failure;
use harness::library::Household;
use harness::session::{Chromium, Kind, Preferences, UiSession, network, touch_screen};

use crate::looks::look_at_all_sizes;
use crate::steps::{click, named, open_page, until_attribute, until_gone, until_said};

#[test]
fn a_phone_sends_its_photos_although_it_loses_its_connection() -> Result<(), Failure> {
    let [(home, first), (_other, two)] = Household::two();
    first.terminate();
    let count = harness::size(25, 50);
    let folder = home.large_sample("phone", count);
    let mut files: Vec<_> = walk(&folder)?;
    files.sort();
    home.json(["import".as_ref(), files[0].as_os_str()]);
    let session = UiSession::at(Kind::Window, home, Preferences::default())?;
    let window = &session.page;
    open_page(window, "household")?;
    click(window, "add-device")?;
    click(window, "add-phone")?;
    window.type_into(&window.wait(&named("phone-name"))?, "Kitchen")?;
    click(window, "phone-sender")?;
    window.wait(&named("phone-text"))?;
    session.picture("phone-code")?;
    let link = window.eval("return document.querySelector('[data-testid=phone-text]').value")?;
    let link = link.as_str().unwrap_or_default();
    click(window, "phone-done")?;

    let (phone, _browser) = Chromium::open(Preferences::default())?;
    touch_screen(&phone, 390, 844)?;
    network(&phone, false, harness::size(700_000, 1_500_000))?;
    phone.go(link)?;
    let chosen: Vec<_> = files
        .iter()
        .map(|file| file.display().to_string())
        .collect();
    phone.type_into(&phone.wait(&named("phone-files"))?, &chosen.join("\n"))?;
    let sent = || -> Result<u32, Failure> {
        Ok(phone
            .attribute(&phone.wait(&named("phone-summary"))?, "data-sent")?
            .parse()
            .unwrap_or(0))
    };
    phone.until("some photos", || Ok((sent()? >= 3).then_some(())))?;
    network(&phone, true, 0)?;
    phone.wait(&named("phone-offline"))?;
    assert!(sent()? < count - 1);
    phone.picture("phone-offline")?;
    network(&phone, false, -1)?;
    until_attribute(
        &phone,
        &named("phone-summary"),
        "data-sent",
        &(count - 1).to_string(),
    )?;
    let arrived = Instant::now();
    phone.until("all photos on the other device", || {
        Ok((two.client().get("/api/v1/ledger").json()["photos"] == count).then_some(()))
    })?;
    eprintln!("on the other device after {:?}", arrived.elapsed());
    until_said(&phone, "phone-summary", "1 was there already")?;
    until_said(&phone, "phone-places", "without")?;
    look_at_all_sizes(&phone, "phone-light")?;

    let (dark, _browser) = Chromium::open(Preferences {
        german: true,
        dark: true,
    })?;
    network(&dark, false, -1)?;
    dark.go(link)?;
    click(&dark, "phone-apps")?;
    look_at_all_sizes(&dark, "phone-dark")?;

    until_said(window, "phone-card", "Last sent photos")?;
    // The cards move up when the laptop has its copies, so a click before that can miss.
    until_said(window, "household-state", "All photos are safe")?;
    session.picture("phone-settings")?;
    click(window, "phone-menu")?;
    click(window, "phones-revoke")?;
    click(window, "phone-revoke-go")?;
    until_gone(window, "phone-card")?;
    // The page may have noticed by itself, and then has no button to choose files. Otherwise it does when a person
    // returns to it.
    phone.eval("return document.dispatchEvent(new Event('visibilitychange'))")?;
    until_attribute(&phone, &named("phone"), "data-phase", "unknown").map(drop)
}

fn walk(folder: &std::path::Path) -> Result<Vec<std::path::PathBuf>, Failure> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        files.extend(if path.is_dir() {
            walk(&path)?
        } else {
            vec![path]
        });
    }
    Ok(files)
}
