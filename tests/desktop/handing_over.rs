//! What the window does with other programs and the desktop: drags, the clipboard, its style and notifications.

use std::fs;

use harness::desktop::{App, CONTROL, Desktop, Failure, Page};
use harness::library::Household;

const WINDOW: &str = "(.+ – )?Kinfolio";
const TILE: &str = "[data-testid=photo-tile]";

fn with_photos(count: u32) -> Household {
    let home = Household::found();
    home.json(["import".as_ref(), home.sample("photos", count).as_os_str()]);
    home
}

fn open(desktop: &Desktop, home: &Household) -> Result<App, Failure> {
    let state = harness::library::state().to_string_lossy().into_owned();
    desktop.open_in(home.root(), &[], &[("XDG_STATE_HOME", state)])
}

fn click(page: &Page, testid: &str) -> Result<(), Failure> {
    page.click(&page.wait(&format!("[data-testid={testid}]"))?)
}

#[test]
fn a_photo_is_dragged_and_pasted_into_another_program() -> Result<(), Failure> {
    let home = with_photos(1);
    let desktop = Desktop::start()?;
    let app = open(&desktop, &home)?;
    let page = &app.page;
    page.wait(&format!("{TILE} img[data-loaded=true]"))?;
    let id = page.attribute(&page.wait(TILE)?, "data-photo-id")?;
    page.press(&[CONTROL, "a"])?;
    page.wait("[data-testid=bulk-share]")?;
    let (x, y) = page.middle(&page.wait(TILE)?)?;
    let height = page.eval("return innerHeight")?.as_f64().unwrap();

    let dropped = desktop.drag_out(WINDOW, (x, height - y))?;
    assert_eq!(dropped.len(), 1);
    assert_eq!(fs::read(&dropped[0])?, fs::read(home.blob(&id))?);

    click(page, "bulk-share")?;
    click(page, "share-to-people")?;
    click(page, "share-copy")?;
    let pasted = page.until("a picture on the clipboard", || {
        Ok(desktop.pasted_picture().ok())
    })?;
    let pasted = image::load_from_memory(&pasted).unwrap();
    let photo = &home.json(["search", ""])["photos"][0];
    let shape = photo["width"].as_f64().unwrap() / photo["height"].as_f64().unwrap();
    assert!((f64::from(pasted.width()) / f64::from(pasted.height()) - shape).abs() < 0.01);
    Ok(())
}

#[test]
fn the_window_follows_the_dark_theme_and_sends_an_on_this_day_notification() -> Result<(), Failure>
{
    let home = Household::found();
    let folder = home.folder("photos");
    for (take, bytes) in harness::scenes::series(1, 2, "2020:01:01 10:00").enumerate() {
        harness::pictures::put(&folder.join(format!("{take}.jpg")), &bytes);
    }
    home.json(["import".as_ref(), folder.as_os_str()]);
    let desktop = Desktop::start()?;
    // The notification waits for the morning, so the window gets a time zone in which it is noon.
    let now = jiff::Timestamp::now();
    let ahead = 12 - now.to_zoned(jiff::tz::TimeZone::UTC).hour();
    let noon = now.to_zoned(jiff::tz::offset(ahead).to_time_zone());
    let taken = noon.strftime("2020-%m-%dT10:00:00").to_string();
    home.run(["edit", "type:photo", "--taken", &taken])
        .succeeded();
    let mut panel = desktop.panel()?;
    let state = harness::library::state().to_string_lossy().into_owned();
    let variables = [
        ("XDG_STATE_HOME", state),
        ("TZ", format!("Etc/GMT{:+}", -ahead)),
    ];
    let app = desktop.open_in(home.root(), &[], &variables)?;
    let page = &app.page;
    page.wait(TILE)?;
    page.until("the dark style", || {
        Ok(
            (page.eval("return matchMedia('(prefers-color-scheme: dark)').matches")? == true)
                .then_some(()),
        )
    })?;

    page.show_on_this_day(true)?;
    home.run(["edit", "type:photo", "--rating", "3"])
        .succeeded();
    let (title, text) = panel.notification()?;
    assert_eq!(title, "On this day");
    assert!(text.contains("2 photos") && text.contains("2020"), "{text}");
    page.wait("[data-testid=on-this-day]")?;
    page.picture("on-this-day-dark-window")?;
    click(page, "on-this-day-year")?;
    page.wait("[data-testid=story]").map(drop)
}

#[test]
fn a_removed_device_starts_over_and_keeps_its_old_library() -> Result<(), Failure> {
    let first = with_photos(1);
    let _node = first.serve();
    let laptop = first.joined("Laptop");
    let desktop = Desktop::start()?;
    let app = open(&desktop, &laptop)?;
    let page = &app.page;
    page.wait(TILE)?;
    first
        .run(["devices", "remove", "Laptop", "--yes"])
        .succeeded();
    click(page, "page-household")?;
    click(page, "start-over-go")?;
    page.wait("[data-testid=start-over-dialog-go]")?;
    page.picture("start-over")?;
    click(page, "start-over-dialog-go")?;
    page.wait("[data-testid=first-start]")?;
    let beside = fs::read_dir(laptop.root().parent().unwrap())?.flatten();
    let kept: Vec<_> = beside
        .filter(|entry| entry.file_name().to_string_lossy().contains("-until-"))
        .collect();
    assert_eq!(kept.len(), 1);
    assert!(kept[0].path().join("ledger").exists());
    Ok(())
}
