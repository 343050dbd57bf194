//! Why a setting of the household, an album, a place or a person is refused, and the limits that these errors name.

use crate::field::FieldError;
use crate::label::LABEL_CHARS_MAX;
use crate::span::Span;

/// Why a change of the settings is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SettingsError {
    /// The change is empty.
    #[error("the change is empty: give at least one setting")]
    Nothing,
    /// A backup's address is invalid.
    #[error("the backup's address is empty, too long or contains a `?`, `@` or `#`: correct it")]
    Backup,
    /// A duration is zero or too long.
    #[error(
        "{0} seconds is not a valid duration for a setting: it must be between a second and ten years"
    )]
    Span(u64),
    /// Devices would scrub all the time.
    #[error("a scrub every {0} is too frequent: the shortest interval is {SCRUB_MIN}")]
    Scrub(Span),
    /// A device that is off overnight would stop counting.
    #[error(
        "an offline time of {0} is too short, because the device may only be switched off: use at least {PRUNE_MIN}, or never"
    )]
    Prune(Span),
    /// There is no such time zone.
    #[error("{0:?} is not a time zone: write the name of one, for example Europe/Berlin, or none")]
    TimeZone(String),
    /// A field is invalid.
    #[error(transparent)]
    Field(#[from] FieldError),
    /// A saved search is invalid.
    #[error(
        "a saved search needs a name of 1 to {SEARCH_NAME_CHARS_MAX} characters on one line and a query of at most {SEARCH_CHARS_MAX}"
    )]
    Search,
    /// A token is invalid.
    #[error(
        "a token needs a hash of 32 bytes and a name of 1 to {TOKEN_NAME_CHARS_MAX} characters on one line"
    )]
    Token,
    /// The public address is not valid.
    #[error(
        "this is not a public address: write it like https://photos.example.org, without a path"
    )]
    Address,
    /// An album's name or link is not valid.
    #[error("an album needs a valid name, and a link valid hashes")]
    Album,
    /// A birthday or its person is not valid.
    #[error("this is not a birthday: write a day in the past like 2015-06-01")]
    Birthday,
    /// A folder's name is not valid.
    #[error(
        "a folder needs a name of 1 to {LABEL_CHARS_MAX} characters on one line: choose another"
    )]
    Folder,
    /// An own place's name is not valid.
    #[error(
        "a place needs a name with a letter or digit, of at most {LABEL_CHARS_MAX} characters: choose another"
    )]
    PlaceName,
    /// An own place's centre or radius is not valid.
    #[error(
        "a place needs a position on Earth and a radius of {RADIUS_M_MIN} to {RADIUS_M_MAX} metres: correct them"
    )]
    PlaceExtent,
    /// An album's search is not valid.
    #[error("the search of an album needs 1 to {SEARCH_CHARS_MAX} characters: choose another")]
    AlbumSearch,
    /// Too many photos for the manual order.
    #[error(
        "only the first {SEQUENCE_MAX} photos of an album can be put in order by hand: split the album"
    )]
    Sequence,
    /// The number of recent days is out of range.
    #[error("the number of recent days must be between 1 and {RECENT_DAYS_MAX}, not {0}")]
    Recent(u32),
}

/// Maximum number of days that can count as recent.
pub const RECENT_DAYS_MAX: u32 = 36_500;

/// Maximum length of a saved search's name in characters.
pub(crate) const SEARCH_NAME_CHARS_MAX: usize = 100;

/// Maximum length of a saved query in characters.
pub(crate) const SEARCH_CHARS_MAX: usize = 4_000;

/// Shortest interval between scrubs.
pub(crate) const SCRUB_MIN: Span = Span::hours(1);

/// Shortest offline time after which a device can stop counting towards the quorum.
pub(crate) const PRUNE_MIN: Span = Span::days(1);

/// Maximum length of a token's name in characters.
pub const TOKEN_NAME_CHARS_MAX: usize = 60;

/// Maximum number of photos that can be put in order by hand.
pub const SEQUENCE_MAX: usize = 10_000;

/// The smallest and the largest radius of an own place in metres.
pub(crate) const RADIUS_M_MIN: u32 = 10;
pub(crate) const RADIUS_M_MAX: u32 = 100_000;
