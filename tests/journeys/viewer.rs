//! Photos in formats that a browser does not show.

use std::process::Command;

use harness::desktop::{Failure, Page};
use harness::library::Household;
use harness::session::{Kind, Preferences, UiSession};

use crate::in_window_and_browser;
use crate::steps::{TILES, click, until_drawn};

in_window_and_browser! {
    differs: the_open_photo_and_the_next_are_drawn_for_the_screen;
}

fn until_sharp(page: &Page) -> Result<(), Failure> {
    page.until("a picture with all pixels that the screen needs", || {
        let script = "const image = document.querySelector('[data-testid=viewer-image][data-quality=screen]');
            return !!image && image.naturalWidth >= image.clientWidth * devicePixelRatio";
        Ok((page.eval(script)? == true).then_some(()))
    })
}

fn the_open_photo_and_the_next_are_drawn_for_the_screen(kind: Kind) -> Result<(), Failure> {
    let home = Household::found();
    let scans = home.folder("scans");
    std::fs::create_dir_all(&scans)?;
    for (name, source) in [
        ("2001-05-06.tif", "testsrc"),
        ("2002-05-06.tif", "smptebars"),
    ] {
        let options =
            format!("-v error -f lavfi -i {source}=size=2400x1000 -frames:v 1 -pix_fmt rgb24");
        let made = Command::new("ffmpeg")
            .args(options.split(' '))
            .arg(scans.join(name))
            .status();
        assert!(made?.success());
    }
    home.run(["import", &scans.to_string_lossy()]).succeeded();
    let drawn = home.root().join("thumbs/whole");
    let session = UiSession::at(kind, home, Preferences::default())?;
    let page = &session.page;
    until_drawn(page)?;
    page.click(&page.wait(TILES)?)?;
    until_sharp(page)?;
    session.picture("viewer-screen")?;
    page.until("the next photo is drawn before it is opened", || {
        Ok((drawn.read_dir()?.count() >= 2).then_some(()))
    })?;
    click(page, "viewer-next")?;
    page.wait("[data-quality=preview][alt='2001-05-06.tif']")?;
    until_sharp(page)
}
