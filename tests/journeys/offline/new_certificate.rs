//! A phone that keeps photos, after the household's root certificate was replaced.

use harness::desktop::Failure;
use harness::house;
use harness::library::Node;
use harness::session::Preferences;

use super::{Phone, stored, until_updated};
use crate::steps::{click, library_of, named, until_attribute, until_drawn};

fn replace_certificate(pc: &Node) {
    let path = "/api/v1/household/certificate";
    let _ = pc.client().ask("DELETE", path, &[], b"").is(204);
}

/// The app works after the warning, has no copy any more, and offers to install the new certificate.
fn expect_way_out(phone: &Phone) -> Result<(), Failure> {
    phone.go_on_after_warning()?;
    // Chromium warns again once the old worker is gone, and the first warning may still be on the screen.
    phone.page.until("the app behind the last warning", || {
        let script = "document.querySelector('#proceed-link')?.click();
            return document.querySelector('[data-testid=offline-offer]') !== null";
        Ok(phone
            .page
            .eval(script)
            .ok()
            .filter(|is_there| *is_there == true))
    })?;
    until_drawn(&phone.page)?;
    let left = stored(&phone.page)?;
    assert!(
        !left.contains("kinfolio-") && !left.contains("worker"),
        "{left}"
    );
    Ok(())
}

#[test]
fn a_new_code_and_the_offline_app_both_lead_to_the_warning() -> Result<(), Failure> {
    let home = library_of(3);
    let phone = Phone::new(Preferences::default())?;
    let pc = phone.pc(&home);
    let code = Phone::connect(&home);
    house::settle();
    let phone = phone.trusting(&pc)?;
    phone.open(&code)?;
    until_drawn(&phone.page)?;
    assert_eq!(until_updated(&phone.page)?, 0);

    replace_certificate(&pc);
    let phone = phone.restart(|_| Ok(()))?;
    phone.open(&code)?;
    expect_way_out(&phone)?;

    let phone = phone.trusting(&pc)?;
    phone.open("/phone?send&keep")?;
    until_attribute(&phone.page, &named("trust-guide"), "data-trusted", "true")?;
    click(&phone.page, "trust-done")?;
    until_drawn(&phone.page)?;
    assert_eq!(until_updated(&phone.page)?, 0);

    replace_certificate(&pc);
    let phone = phone.restart(|_| Ok(()))?;
    phone.open("/")?;
    phone.page.wait(&named("away-line"))?;
    click(&phone.page, "connect")?;
    phone.page.wait(&named("connect-dialog"))?;
    phone.look("connect")?;
    click(&phone.page, "connect-go")?;
    expect_way_out(&phone)
}
