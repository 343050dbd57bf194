//! The phone of a family member, with two PCs that run the desktop app.

use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::{fs, io, thread};

use harness::desktop::{App, Desktop, ESCAPE, Failure, Page};
use harness::library::{Household, eventually, state};
use harness::prng::Prng;
use harness::session::{Chromium, Preferences, network, touch_screen};
use harness::videos::{film, moves};

use crate::looks::faults;
use crate::steps::{
    TILES, click, ids, named, open_page, until_attribute, until_drawn, until_gone, until_said,
};

/// Each PC has an IP address of its own, because browsers share cookies between ports.
fn start(home: &Household, ip: &str) -> Result<(App, Desktop), Failure> {
    let variables = [
        ("XDG_STATE_HOME", state().display().to_string()),
        ("KINFOLIO_PEER", home.peer_address().to_owned()),
        ("KINFOLIO_PHONES", format!("{ip}:0")),
    ];
    let desktop = Desktop::start()?;
    let app = desktop.open_in(home.root(), &[], &variables)?;
    app.page.wait("[data-testid=app][data-phase=ready]")?;
    open_page(&app.page, "household")?;
    Ok((app, desktop))
}

/// An address that leads to the first PC that is on, as the household's `.local` name does in a network.
fn one_address_for(pcs: [SocketAddr; 2]) -> io::Result<SocketAddr> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let address = listener.local_addr()?;
    thread::spawn(move || -> io::Result<()> {
        loop {
            let (phone, _) = listener.accept()?;
            let pc = TcpStream::connect(&pcs[..])?;
            for (mut from, mut to) in [(phone.try_clone()?, pc.try_clone()?), (pc, phone)] {
                thread::spawn(move || (io::copy(&mut from, &mut to), to.shutdown(Shutdown::Both)));
            }
        }
    });
    Ok(address)
}

fn new_phone(preferences: Preferences) -> Result<(Page, Chromium), Failure> {
    let (page, browser) = Chromium::open(preferences)?;
    touch_screen(&page, 390, 844)?;
    network(&page, false, -1)?;
    Ok((page, browser))
}

fn look(page: &Page, name: &str) -> Result<(), Failure> {
    page.picture(&format!("family-{name}"))?;
    assert_eq!(faults(page)?, [""; 0], "{name}");
    Ok(())
}

fn until_tiles(page: &Page, count: usize) -> Result<(), Failure> {
    page.until(&format!("{count} tiles"), || {
        Ok((page.all(TILES)?.len() == count).then_some(()))
    })
}

fn search_for_the_video(page: &Page) -> Result<(), Failure> {
    page.type_into(&page.wait(&named("search-input"))?, "type:video\n")?;
    page.until("the search in the address", || {
        Ok((page.eval("return location.hash.endsWith('video')")? == true).then_some(()))
    })?;
    until_tiles(page, 1)
}

fn play(page: &Page) -> Result<(), Failure> {
    page.click(&page.wait(TILES)?)?;
    page.wait(&named("viewer-video"))?;
    page.until("the video starts by itself", || {
        Ok((page.eval("return document.querySelector('video')?.paused")? == false).then_some(()))
    })?;
    moves(page)?;
    page.press(&[ESCAPE])?;
    until_gone(page, "viewer")
}

/// Sends a new photo, after which the library has `count`.
fn add_photo(page: &Page, home: &Household, count: u64) -> Result<(), Failure> {
    let file = home.folder(&format!("{count}.png"));
    fs::write(&file, harness::pictures::small(&mut Prng::new(count)))?;
    click(page, "phone-add")?;
    page.type_into(
        &page.wait(&named("phone-files"))?,
        &file.display().to_string(),
    )?;
    until_attribute(page, &named("phone-summary"), "data-sent", "1")?;
    page.wait(&named("phone-safety"))?;
    page.wait(&named("phone-item-safe"))?;
    look(page, &format!("sent-{count}"))?;
    click(page, "phone-icon")?;
    until_said(page, "certificate-risk", "Android")?;
    click(page, "phone-library")?;
    until_count(page, count)
}

fn until_count(page: &Page, count: u64) -> Result<(), Failure> {
    page.wait(&format!("{}[data-count='{count}']", named("photo-count")))
        .map(drop)
}

#[test]
fn one_code_opens_the_app_at_whichever_pc_is_on_until_it_is_revoked() -> Result<(), Failure> {
    let [(desk, one), (laptop, two)] = Household::two();
    let folder = desk.sample("photos", 3);
    film(
        &folder.join("clip.mp4"),
        &["-c:v", "libx264", "-pix_fmt", "yuv420p"],
    );
    desk.json(["import".as_ref(), folder.as_os_str()]);
    for id in ids(&desk) {
        eventually("the laptop has the original", || {
            laptop.blob(&id).exists().then_some(())
        });
    }
    one.terminate();
    two.terminate();
    let first = start(&desk, "127.0.0.2")?;
    let second = start(&laptop, "127.0.0.3")?;

    let window = &first.0.page;
    desk.json(["phones", "on"]);
    let pcs: [SocketAddr; 2] = [0, 1].map(|n| {
        eventually("the address of each PC", || {
            let all = desk.json(["phones"])["addresses"].clone();
            all.get(1)?;
            all[n]["url"]
                .as_str()?
                .strip_prefix("https://")?
                .parse()
                .ok()
        })
    });
    click(window, "add-device")?;
    click(window, "add-phone")?;
    window.type_into(&window.wait(&named("phone-name"))?, "Kitchen")?;
    window.picture("family-choice")?;
    click(window, "phone-family")?;
    window.wait(&named("phone-text"))?;
    window.wait(&named("phone-at-login"))?;
    window.picture("family-code")?;
    let link = window.eval("return document.querySelector('[data-testid=phone-text]').value")?;
    let link = link.as_str().unwrap_or_default();
    until_said(&second.0.page, "phone-card", "Family member")?;

    let (by_name, _browser) = new_phone(Preferences::default())?;
    by_name.go(&link.replacen(&pcs[0].to_string(), &one_address_for(pcs)?.to_string(), 1))?;
    until_drawn(&by_name)?;
    by_name.wait(&named("phone-add"))?;
    look(&by_name, "photos")?;
    let kept =
        "return (location.href + document.cookie + JSON.stringify(localStorage)).includes('kf_')";
    assert_eq!(by_name.eval(kept)?, false);
    search_for_the_video(&by_name)?;
    play(&by_name)?;
    add_photo(&by_name, &desk, 5)?;
    laptop.finds("", 5);

    // This one begins like an icon on the home screen that has no cookie.
    let (by_address, _browser) = new_phone(Preferences {
        german: true,
        dark: true,
    })?;
    by_address.go(&format!("https://{}/#/photos", pcs[0]))?;
    by_address.type_into(&by_address.wait(&named("phone-paste"))?, link)?;
    click(&by_address, "phone-connect")?;
    by_address.wait(&named("phone-add"))?;
    search_for_the_video(&by_address)?;

    drop(first);
    until_said(&by_address, "phone-other", "Laptop")?;
    look(&by_address, "other-pc")?;
    click(&by_address, "phone-other")?;
    until_gone(&by_address, "offline-banner")?;
    by_address.wait(&named("phone-add"))?;
    until_tiles(&by_address, 1)?;
    play(&by_address)?;
    add_photo(&by_address, &laptop, 6)?;
    // Nobody has touched this page since the first PC was closed.
    until_count(&by_name, 6)?;

    let window = &second.0.page;
    until_said(window, "phone-card", "Last sent photos")?;
    // This warning is taller than "All photos are safe". It moves the cards down, so a click before it can miss.
    until_said(window, "household-state", "1 photo is only on this PC")?;
    window.picture("family-listed")?;
    click(window, "phone-menu")?;
    click(window, "phones-revoke")?;
    click(window, "phone-revoke-go")?;
    for phone in [&by_name, &by_address] {
        phone.wait("[data-testid=phone][data-phase=unknown]")?;
    }
    look(&by_name, "revoked")
}
