//! Memories in a library with real photos.

use harness::scenes::{Outcome, shot};
use jiff::civil::date;
use kinfolio_catalog::PhotoChange;
use kinfolio_core::reading::selection::Selection;
use kinfolio_ingest::upload::{self, Upload};

use super::*;
use crate::{Origin, edit};

#[tokio::test(flavor = "multi_thread")]
async fn earlier_years_and_birthdays_count_but_hidden_photos_do_not() {
    let folder = tempfile::tempdir().unwrap();
    let names = crate::Founding {
        household: "Test".to_owned(),
        device: "PC".to_owned(),
    };
    crate::founding::found(folder.path(), &names).unwrap();
    let library = Library::open(folder.path()).await.unwrap();
    for (scene, (year, is_hidden)) in
        (0..).zip([(2019, false), (2021, false), (2022, true), (2027, false)])
    {
        let bytes = shot(scene, 0, Outcome::Good, &format!("{year}:03:01 10:20:30"));
        let bytes = futures_util::stream::iter([Ok(bytes.into())]);
        let stored = upload::store(
            library.ingest(),
            Upload::new(Origin::Person, "a.jpg"),
            bytes,
        )
        .await
        .unwrap();
        let change = PhotoChange {
            add_people: vec!["Anna".to_owned()],
            hidden: is_hidden.then_some(true),
            ..PhotoChange::default()
        };
        edit::apply(
            &library,
            Selection::Ids(vec![stored.id]),
            change,
            edit::Share::Yes,
        )
        .await
        .unwrap();
    }
    kinfolio_recognition::people::set_birthday(library.recognizer(), "Anna", Some("2016-02-29"))
        .await
        .unwrap();
    library
        .core()
        .projection()
        .wait_until_indexed()
        .await
        .unwrap();

    let expected = OnThisDay {
        years: vec![2021, 2019],
        photos: 2,
        birthdays: vec!["Anna".to_owned()],
    };
    assert_eq!(
        on_this_day(&library, date(2027, 3, 1)).await.unwrap(),
        expected
    );
    assert_eq!(
        on_this_day(&library, date(2027, 3, 2)).await.unwrap(),
        OnThisDay::default()
    );
    library.close().await;
}
