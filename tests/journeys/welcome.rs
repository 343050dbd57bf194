//! The admin of a new server creates its household in a browser.

use std::fs;

use harness::desktop::Failure;
use harness::library::Household;
use harness::session::{Chromium, Preferences, sign_in};
use harness::tools::{Server, free_address};

use crate::looks::look_at_all_sizes;
use crate::steps::named;

#[test]
fn smoke_a_server_without_a_library_welcomes_its_admin() -> Result<(), Failure> {
    let home = Household::nowhere();
    let api = free_address();
    let token = "a-token-of-the-operator";
    fs::write(home.folder("token"), token)?;
    let mut serve = home.command(["serve", "--welcome", "--api", &api, "--peer", "127.0.0.1:0"]);
    let _server = Server::start(
        serve.arg("--web-token-file").arg(home.folder("token")),
        &api,
    );
    let (page, _chromium) = Chromium::open(Preferences::default())?;
    page.go(&format!("http://{api}/"))?;
    sign_in(&page, token)?;
    page.type_into(&page.wait("input[name=household]")?, "Home")?;
    look_at_all_sizes(&page, "welcome")?;
    page.click(&page.wait("[data-testid=first-start] button[type=submit]")?)?;
    page.wait(&named("empty-library"))?;
    assert_eq!(home.json(["status"])["household"], "Home");
    Ok(())
}
