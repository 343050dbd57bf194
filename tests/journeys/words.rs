//! Searching in everyday words.

use harness::desktop::{Failure, Page};
use harness::session::{Kind, Preferences, UiSession};

use crate::in_window_and_browser;
use crate::steps::{
    click, library_of, named, until_attribute, until_drawn, until_found, until_said,
};

in_window_and_browser! {
    same: a_date_in_words_finds_the_days_and_the_text;
}

fn search(page: &Page, words: &str) -> Result<(), Failure> {
    page.type_into(&page.wait(&named("search-input"))?, words)
}

fn a_date_in_words_finds_the_days_and_the_text(kind: Kind) -> Result<(), Failure> {
    let household = library_of(3);
    let found = household.json(["search", ""]);
    let edit = |n: usize, change: &[&str]| {
        let id = found["photos"][n]["id"].as_str().unwrap_or_default();
        household.run([&["edit", id], change].concat()).succeeded();
    };
    edit(0, &["--taken", "2020-12-24T18:00:00"]);
    edit(
        1,
        &[
            "--taken",
            "2021-01-10T12:00:00",
            "--add-album",
            "Christmas 2020",
        ],
    );
    edit(2, &["--taken", "2020-07-01T12:00:00"]);
    let session = UiSession::at(
        kind,
        household,
        Preferences {
            german: false,
            dark: false,
        },
    )?;
    let page = &session.page;
    until_found(&session, "christmas 2020", 2)?;
    until_drawn(page)?;
    let until_total = |total| until_attribute(page, &named("search-summary"), "data-total", total);

    search(page, "christmas 2020")?;
    until_attribute(
        page,
        &named("search-phrase"),
        "data-term",
        "taken:2020-12-24..2020-12-26",
    )?;
    until_total("2")?;
    session.picture("date-in-words")?;
    click(page, "search-phrase")?;
    until_attribute(page, &named("search-phrase"), "aria-pressed", "false")?;
    until_total("1")?;
    click(page, "search-phrase")?;
    until_total("2")?;

    click(page, "search-clear")?;
    search(page, "31 february")?;
    // What is typed so far is searched too, and "31 feb" is no day either.
    until_said(page, "search-no-day", "“31 february”")?;
    session.picture("no-such-day")
}
