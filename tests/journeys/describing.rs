//! From no model to a search by description, on two devices.

use std::fs;

use harness::desktop::{Failure, Page};
use harness::hub::{Fault, Hub};
use harness::library::{Household, eventually};
use harness::session::{Kind, Preferences, UiSession};
use harness::vision::{install_models, job, picture, wait_for_job};

use crate::looks::look_at_all_sizes;
use crate::steps::{click, named, open_page, until_attribute, until_drawn, until_said};

fn with_photos(models: &[&str]) -> Household {
    let household = Household::found();
    for (name, source, tags) in [
        ("a1.jpg", "things/dog-on-a-beach.jpg", &[][..]),
        ("b1.jpg", "things/cat.jpg", &["--add-person", "Anna"]),
        (
            "c1.jpg",
            "things/coffee.jpg",
            &["--add-person", "Anna", "--add-tag", "cat"],
        ),
    ] {
        fs::copy(picture(source), household.folder(name)).expect("a copy");
        household.json(["import".as_ref(), household.folder(name).as_os_str()]);
        household
            .run([&["edit", name, "--taken", "2019-08-15"], tags].concat())
            .succeeded();
    }
    household.json(["recognition", "--faces", "off"]);
    install_models(&household, models);
    household
}

fn search(page: &Page, words: &str) -> Result<(), Failure> {
    page.type_into(&page.wait(&named("search-input"))?, words)
}

fn until_counted(page: &Page, matches: &str, guesses: &str) -> Result<(), Failure> {
    let summary = format!("{}[data-total='{matches}']", named("search-summary"));
    until_attribute(page, &summary, "data-guesses", guesses)?;
    until_drawn(page)
}

#[test]
fn one_click_in_the_window_brings_the_model_and_the_laptop_gets_it_from_there()
-> Result<(), Failure> {
    let hub = Hub::start(Some(Fault::CutAt(300_000_000)));
    let session =
        UiSession::at_a_window_with(with_photos(&[]), Preferences::default(), &[hub.variable()])?;
    let page = &session.page;
    search(page, "dog on a beach")?;
    until_said(page, "model-download", "1.5 GB from 127.0.0.1")?;
    session.picture("describing-offer")?;
    assert_eq!(hub.asked(), []);

    click(page, "model-download-start")?;
    until_said(page, "model-download-problem", "continues by itself")?;
    session.picture("describing-interrupted")?;
    hub.set(None);
    wait_for_job(&session.household.at_socket(), "scenes", 3);
    until_counted(page, "0", "1")?;
    until_said(page, "guesses-heading", "These may fit")?;
    session.picture("describing-found")?;
    let asked = hub.asked();
    assert!(
        asked
            .last()
            .is_some_and(|(_, offset)| *offset > 200_000_000),
        "{asked:?}"
    );

    let laptop = session.household.joined("Laptop");
    install_models(&laptop, &[]);
    let node = laptop.serve_with([hub.variable()]);
    eventually("the model", || {
        job(&node.client(), "scenes")["model"]
            .is_string()
            .then_some(())
    });
    wait_for_job(&node.client(), "scenes", 3);
    let found = laptop.json(["search", "--guesses", "dog on a beach"]);
    assert!(
        found["total"] == 1 && found["photos"][0]["name"] == "a1.jpg",
        "{found}"
    );
    assert_eq!(hub.asked(), asked);
    Ok(())
}

#[test]
fn guesses_follow_the_matches_under_their_own_heading() -> Result<(), Failure> {
    let dark = Preferences {
        german: false,
        dark: true,
    };
    let session = UiSession::at(Kind::Browser, with_photos(&[]), dark)?;
    let page = &session.page;
    search(page, "Anna with a cat in 2019")?;
    until_counted(page, "1", "0")?;
    click(page, "search-clear")?;
    search(page, "Anna in the snow")?;
    until_said(page, "search-without", "snow")?;
    page.wait(&named("model-download-start"))?;
    look_at_all_sizes(page, "describing-offer")?;
    click(page, "search-clear")?;
    open_page(page, "settings")?;
    page.wait(&named("model-download-start"))?;
    page.eval(
        "document.querySelector('[data-testid=model-download]').scrollIntoView({ block: 'end' })",
    )?;
    session.picture("describing-settings")?;

    install_models(&session.household, &["siglip2"]);
    wait_for_job(&session.household.at_socket(), "scenes", 3);
    search(page, "Anna with a cat in 2019")?;
    until_counted(page, "1", "1")?;
    until_attribute(page, &named("search-name"), "data-term", "person:\"Anna\"")?;
    until_said(page, "guesses-heading", "These may also fit")?;
    look_at_all_sizes(page, "describing-both")
}
