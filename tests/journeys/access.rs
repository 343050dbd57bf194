//! An admin sets a password and creates a token. Somebody signs in with the password, and with a QR code.

use harness::desktop::{ENTER, Failure, Page};
use harness::http::Client;
use harness::library::Household;
use harness::session::{Kind, Preferences, UiSession};

use crate::in_window_and_browser;
use crate::steps::{click, named, open_fold, open_page, until_said};

const PASSWORD: &str = "four words are enough";

in_window_and_browser! {
    differs: password_and_tokens;
}

fn enter(page: &Page, name: &str, text: &str) -> Result<(), Failure> {
    page.type_into(&page.wait(&named(name))?, text)
}

/// Reads the secret in the open dialog, and closes that.
fn secret(session: &UiSession, picture: &str) -> Result<String, Failure> {
    let page = &session.page;
    page.wait(&named("secret-text"))?;
    let secret = page.eval("return document.querySelector('[data-testid=secret-text]').value")?;
    session.picture(picture)?;
    click(page, "secret-done")?;
    Ok(secret.as_str().unwrap_or_default().to_owned())
}

fn password_and_tokens(kind: Kind) -> Result<(), Failure> {
    let session = UiSession::at(kind, Household::found(), Preferences::default())?;
    let page = &session.page;
    open_page(page, "settings")?;
    // The sections above this button grow while they load, so a click could miss it.
    enter(page, "set-password", ENTER)?;
    enter(page, "password-new", PASSWORD)?;
    enter(page, "password-repeated", PASSWORD)?;
    click(page, "password-go")?;
    session.give_token_again()?;
    page.wait(&named("remove-password"))?;
    open_fold(page, "settings-advanced")?;
    click(page, "new-token")?;
    enter(page, "token-name", "Photo frame")?;
    click(page, "new-token-go")?;
    let token = secret(&session, "token-created")?;
    page.wait(&named("revoke-token"))?;
    session.picture("access")?;
    assert_eq!(
        session.household.json(["tokens"])["tokens"][0]["name"],
        "Photo frame"
    );
    if kind == Kind::Window {
        return Ok(());
    }

    let program = Client::new(session.address().unwrap_or_default(), Some(&token));
    assert_eq!(program.get("/api/v1/session").json()["scope"], "read");
    click(page, "sign-in-code")?;
    // No phone could open this address.
    until_said(page, "secret-dialog", "only on this computer")?;
    assert!(page.all("[data-testid=secret-dialog] img")?.is_empty());
    let url = secret(&session, "sign-in-code")?;
    click(page, "sign-out")?;
    page.type_into(&page.wait("[data-testid=sign-in] input")?, PASSWORD)?;
    page.click(&page.wait("[data-testid=sign-in] button[type=submit]")?)?;
    click(page, "sign-out")?;
    page.wait(&named("sign-in"))?;
    page.go("about:blank")?;
    page.go(&url)?;
    page.wait("[data-testid=app][data-phase=ready]")?;
    open_page(page, "settings")?;
    page.wait(&named("sign-out"))?;
    assert!(page.all(&named("new-token"))?.is_empty());
    Ok(())
}
