//! What people do with Kinfolio, from the first click to what every device has of it: the same
//! journeys in the real window and in Chromium against `kinfolio serve`.
//!
//! `make shots` keeps pictures in `target/shots`.

mod access;
mod alone;
mod backup;
mod callers;
mod changed_files;
mod checking;
mod clock;
mod cloud_link;
mod describing;
mod editing;
mod everyday;
mod exporting;
mod family_phone;
mod first_day;
mod first_screen;
mod folders;
mod hiding;
mod household;
mod in_place;
mod keyboard;
mod looks;
mod many;
mod networks;
mod offline;
mod old_prints;
mod organise;
mod people;
mod phone;
mod places;
mod safety;
mod sharing;
mod starting_over;
mod steps;
mod stolen;
mod streets;
mod tidy_up;
mod trips;
mod trouble;
mod tv;
mod uploading;
mod videos;
mod viewer;
mod welcome;
mod whole_household;
mod words;

/// Declares a module with a test for each journey.
macro_rules! tests_at {
    ($module:ident, $kind:ident, $($journey:ident)+) => {
        mod $module {
            $(#[test]
            fn $journey() -> Result<(), harness::desktop::Failure> {
                super::$journey(harness::session::Kind::$kind)
            })+
        }
    };
}

/// Runs each journey in the browser, and in the window too: always if it `differs` there, and otherwise in `make soak`.
macro_rules! in_window_and_browser {
    ($(differs: $($different:ident),+;)? $(same: $($same:ident),+;)?) => {
        crate::tests_at!(browser, Browser, $($($different)+)? $($($same)+)?);
        $(crate::tests_at!(window, Window, $($different)+);)?
        $(crate::tests_at!(soak_window, Window, $($same)+);)?
    };
}

pub(crate) use {in_window_and_browser, tests_at};
