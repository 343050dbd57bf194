//! Cards, watched folders, and the port that the app opens only for phones.

use std::fs;
use std::net::TcpStream;

use harness::desktop::{Desktop, Failure};
use harness::library::{Household, eventually, state};
use harness::tools::free_address;

#[test]
fn a_card_is_offered_a_folder_is_watched_and_the_port_follows_the_switch() -> Result<(), Failure> {
    let home = Household::found();
    let desktop = Desktop::start()?;
    let address = free_address();
    let photos = home.sample("photos", 2);
    let mounts = home.folder("media");
    let scans = home.folder("Scans");
    fs::create_dir_all(mounts.join("EOS_DIGITAL"))?;
    fs::create_dir(&scans)?;
    let variables = [
        ("XDG_STATE_HOME", state().display().to_string()),
        ("KINFOLIO_MOUNTS", mounts.display().to_string()),
        ("KINFOLIO_PHONES", address.clone()),
    ];
    let app = desktop.open_in(home.root(), &[], &variables)?;
    let page = &app.page;
    let click = |testid: &str| page.click(&page.wait(&format!("[data-testid={testid}]"))?);
    page.wait("[data-testid=ledger-line]")?;
    fs::rename(photos, mounts.join("EOS_DIGITAL/DCIM"))?;
    page.wait("[data-testid=notice-action]")?;
    page.picture("card-offered")?;
    click("notice-action")?;
    page.wait("[data-testid=photo-count][data-count='2']")?;

    home.run(["import".as_ref(), "--watch".as_ref(), scans.as_os_str()])
        .succeeded();
    fs::write(
        scans.join("scan.png"),
        harness::pictures::small(&mut harness::prng::Prng::new(1)),
    )?;
    page.wait("[data-testid=photo-count][data-count='3']")?;
    click("import-close")?;
    click("page-settings")?;
    page.wait("[data-testid=watched-remove]")?;
    page.eval("document.querySelector('[data-testid=settings-phones]')?.scrollIntoView()")?;
    page.picture("settings-arrivals")?;
    click("watched-remove")?;
    eventually("it is not watched", || {
        home.json(["import", "--watch"])["folders"][0]
            .is_null()
            .then_some(())
    });

    assert!(TcpStream::connect(&address).is_err());
    for is_open in [true, false] {
        page.wait("[data-testid=phones-allow]:enabled")?;
        click("phones-allow")?;
        eventually("the port follows", || {
            (TcpStream::connect(&address).is_ok() == is_open).then_some(())
        });
    }
    Ok(())
}
