//! Correcting the dates of many photos.

use harness::desktop::{CONTROL, Failure};
use harness::session::{Kind, Preferences, UiSession};

use crate::in_window_and_browser;
use crate::steps::{click, library_of, named, said, until_drawn, until_found};

in_window_and_browser! {
    same: a_wrong_clock_is_corrected_after_a_preview;
}

fn a_wrong_clock_is_corrected_after_a_preview(kind: Kind) -> Result<(), Failure> {
    let household = library_of(5);
    household
        .run(["edit", "type:photo", "--taken", "2019-07-14T23:30:00"])
        .succeeded();
    let session = UiSession::at(
        kind,
        household,
        Preferences {
            german: false,
            dark: false,
        },
    )?;
    let page = &session.page;
    let choose =
        |mode: &str| page.click(&page.wait(&format!("label:has([data-testid=ask-mode-{mode}])"))?);
    let until_previewed = |text: &str| {
        page.until(text, || {
            Ok(said(page, &named("date-preview"))?
                .contains(text)
                .then_some(()))
        })
    };
    until_drawn(page)?;
    page.press(&[CONTROL, "a"])?;
    click(page, "bulk-more")?;
    click(page, "bulk-date")?;
    choose("shift")?;
    page.type_into(&page.wait(&named("ask-hours"))?, "1")?;
    until_previewed("15")?;
    session.picture("shift")?;
    until_found(&session, "taken:2019-07-14", 5)?;
    click(page, "ask-go")?;
    until_found(&session, "taken:2019-07-15", 5)?;

    page.until("no dialog", || {
        Ok(page.all("dialog[open]")?.is_empty().then_some(()))
    })?;
    click(page, "bulk-more")?;
    click(page, "bulk-date")?;
    choose("period")?;
    page.type_into(&page.wait(&named("ask-year"))?, "1965")?;
    until_previewed("1965")?;
    click(page, "ask-go")?;
    until_found(&session, "taken:1965 -day:01", 5)
}
