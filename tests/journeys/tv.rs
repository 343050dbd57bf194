//! Playing an album on a TV, whose browser has neither a password nor the household's certificate.

use harness::desktop::{ENTER, Failure};
use harness::session::{Chromium, Kind, Preferences, UiSession};

use crate::looks::look_at_all_sizes;
use crate::steps::{
    click, ids, library_of, named, open_page, said, until_attribute, until_gone, until_said,
};

#[test]
fn a_tv_shows_a_code_and_plays_the_album_until_it_is_stopped() -> Result<(), Failure> {
    let home = library_of(4);
    let all = ids(&home);
    home.json(["edit", &all[1], &all[2], "--add-album", "Lake"]);
    home.json(["phones", "on"]);
    let session = UiSession::at(Kind::Browser, home, Preferences::default())?;
    let page = &session.page;
    let open_dialog = || {
        click(page, "label-menu")?;
        click(page, "album-tv")
    };
    open_page(page, "albums")?;
    click(page, "album-cover")?;
    open_dialog()?;
    until_said(page, "tv-address", "http://")?;
    look_at_all_sizes(page, "tv-dialog")?;

    let (tv, _browser) = Chromium::open(Preferences::default())?;
    tv.go(&said(page, "[data-testid=tv-address] span")?)?;
    until_attribute(&tv, &named("tv"), "data-phase", "waiting")?;
    tv.picture("tv-code")?;
    let code = said(&tv, &named("tv-shown-code"))?;
    let field = page.wait(&named("tv-code"))?;
    page.type_into(
        &field,
        if code == "000 000" {
            "111111"
        } else {
            "000000"
        },
    )?;
    click(page, "tv-go")?;
    until_said(page, "tv-fault", "No TV shows this code")?;
    page.clear(&field)?;
    page.type_into(&field, &format!("{code}{ENTER}"))?;
    until_gone(page, "tv-dialog")?;

    tv.wait(&format!("img[data-photo-id='{}']", all[2]))?;
    tv.picture("tv-playing")?;
    tv.wait(&format!("img[data-photo-id='{}']", all[1]))?;
    open_dialog()?;
    click(page, "tv-stop")?;
    until_attribute(&tv, &named("tv"), "data-phase", "waiting")?;
    assert!(tv.all("img")?.is_empty());
    Ok(())
}
