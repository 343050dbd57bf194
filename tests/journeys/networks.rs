//! A slow transfer, and a device that cannot be reached.

use harness::desktop::Failure;
use harness::library::Household;
use harness::session::{Kind, Preferences, UiSession, resize};
use harness::tools::free_address;

use crate::in_window_and_browser;
use crate::steps::{click, named, said};

in_window_and_browser! { same:
    a_person_enters_an_address_and_pauses_a_slow_transfer;
}

fn a_person_enters_an_address_and_pauses_a_slow_transfer(kind: Kind) -> Result<(), Failure> {
    let [(home, one), (laptop, other)] = Household::two();
    one.terminate();
    other.terminate();
    std::fs::write(laptop.folder("film.bin"), vec![7; 30_000_000]).expect("a new file");
    laptop
        .run(["import".as_ref(), laptop.folder("film.bin").as_os_str()])
        .succeeded();
    laptop.run(["transfers", "--upload-limit", "1"]).succeeded();
    let is_browser = kind == Kind::Browser;
    let session = UiSession::at(
        kind,
        home,
        Preferences {
            german: !is_browser,
            dark: !is_browser,
        },
    )?;
    let page = &session.page;
    let address = free_address();
    click(page, "ledger-line")?;
    page.wait(&named("device-behind"))?;
    page.click(&page.wait("[data-presence=away] [data-testid=device-details]")?)?;
    session.picture("device-unreachable")?;
    page.click(&page.wait("[data-presence=away] [data-testid=device-menu]")?)?;
    click(page, "device-address")?;
    page.type_into(&page.wait(&named("address-input"))?, &address)?;
    session.picture("device-address")?;
    click(page, "address-go")?;
    let _node = laptop.serve_at(&address);
    page.until("the speed", || {
        Ok(said(page, &named("transfers-receiving"))?
            .contains("Mbit/s")
            .then_some(()))
    })?;
    session.picture("transfers")?;
    if is_browser {
        resize(page, 390, 844)?;
    }
    click(page, "transfers-pause")?;
    page.until("the other PC knows", || {
        Ok(laptop.run(["status"]).stdout.find("Here is paused"))
    })?;
    page.until("the advice", || {
        Ok(said(page, &named("household-state"))?.find("paus"))
    })?;
    session.picture("transfers-paused")
}
