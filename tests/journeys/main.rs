//! What people do with Kinfolio, from the first click to what every device has of it: the same
//! journeys in the real window and in Chromium against `kinfolio serve`.
//!
//! Pictures of what was seen are in `target/shots`.

mod access;
mod alone;
mod backup;
mod clock;
mod editing;
mod first_day;
mod household;
mod keyboard;
mod looks;
mod many;
mod organise;
mod people;
mod phone;
mod safety;
mod sharing;
mod steps;
mod streets;
mod trouble;
mod uploading;
mod videos;
mod words;

/// Runs each journey in the window and in the browser.
macro_rules! in_window_and_browser {
    ($($journey:ident),* $(,)?) => {
        mod window {
            $(#[test]
            fn $journey() -> Result<(), harness::desktop::Failure> {
                super::$journey(harness::session::Kind::Window)
            })*
        }
        mod browser {
            $(#[test]
            fn $journey() -> Result<(), harness::desktop::Failure> {
                super::$journey(harness::session::Kind::Browser)
            })*
        }
    };
}

pub(crate) use in_window_and_browser;
