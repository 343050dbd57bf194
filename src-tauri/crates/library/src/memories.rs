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
            format!("day:{} taken:{year:04}", today.strftime("%m-%d")),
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
mod tests;
