//! Photos fill the first screen, also in years with one photo a month.

use harness::desktop::Failure;
use harness::session::{Kind, Preferences, UiSession, resize};

use crate::steps::{TILES, ids, library_of, until_drawn};

#[test]
fn one_photo_a_month_fills_the_first_screen() -> Result<(), Failure> {
    let household = library_of(30);
    for (month, id) in ids(&household).iter().enumerate() {
        let taken = format!("{}-{:02}-15T10:00:00", 1990 + month / 12, month % 12 + 1);
        household.run(["edit", id, "--taken", &taken]).succeeded();
    }
    let session = UiSession::at(Kind::Browser, household, Preferences::default())?;
    let page = &session.page;
    let count = format!(
        "const bottom = document.querySelector('main').getBoundingClientRect().bottom;
        const tiles = [...document.querySelectorAll({TILES:?})].map((tile) => tile.getBoundingClientRect());
        return tiles.filter((tile) => tile.bottom <= Math.min(bottom, innerHeight) && tile.right <= innerWidth).length"
    );
    for (width, height, least) in [(1440, 900, 12), (390, 844, 8)] {
        resize(page, width, height)?;
        until_drawn(page)?;
        page.until(
            &format!("{least} whole photos at {width} × {height}"),
            || Ok((page.eval(&count)?.as_u64() >= Some(least)).then_some(())),
        )?;
        page.picture(&format!("first-screen-{width}"))?;
    }
    Ok(())
}
