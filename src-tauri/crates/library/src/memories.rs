//! What the daily notification tells: photos from this date in earlier years, and birthdays.
//!
//! It counts only what a memory may show, so it never mentions a day or a person that was left out.

use jiff::civil::Date;
use kinfolio_core::error::Result;
use kinfolio_core::reading::query;

use crate::highlights::{self, Among, Purpose};
use crate::{Library, browse};

/// What there is to remember on one day.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OnThisDay {
    /// The earlier years with photos from this date, the latest first.
    pub years: Vec<i16>,
    /// The number of those photos.
    pub photos: u64,
    /// The people whose birthday it is.
    pub birthdays: Vec<String>,
}

/// What there is to remember on `today`.
///
/// # Errors
/// The catalogue or the index cannot be read.
pub async fn on_this_day(library: &Library, today: Date) -> Result<OnThisDay> {
    let library = &library.without_hidden();
    let mut found = OnThisDay::default();
    for listed in browse::months(library.core(), true, true)
        .await?
        .value
        .months
    {
        let year = listed.month.year;
        if year >= today.year() || i16::from(listed.month.month) != i16::from(today.month()) {
            continue;
        }
        let photos = count(
            library,
            format!("day:{} taken:{year}", today.strftime("%m-%d")),
        )
        .await?;
        found.photos += photos;
        found.years.extend((photos > 0).then_some(year));
    }
    for (name, birthday) in kinfolio_recognition::people::birthdays(library.recognizer()).await? {
        if birthday.is_celebrated_on(today)
            && count(library, query::term("person", &name)).await? > 0
        {
            found.birthdays.push(name);
        }
    }
    Ok(found)
}

/// How many photos a query finds, or 0 if a memory may show none of them.
async fn count(library: &Library, query: String) -> Result<u64> {
    let found = highlights::of(library, Among::Search(query), 1, Purpose::Memory).await?;
    Ok(if found.photos.is_empty() {
        0
    } else {
        found.total
    })
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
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
        kinfolio_recognition::people::set_birthday(
            library.recognizer(),
            "Anna",
            Some("2016-02-29"),
        )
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
}
