//! The imported folders, and the proposals for sorting a library.

use kinfolio_library::catalog::{FileHash, GuessSource, Precision, WallTime};
use kinfolio_library::tidy::{self, Card, CorrectedTrip, Folder, Proposal, Reason, Step, Verdict};
use serde::{Deserialize, Serialize};

/// Defines an enum of the API with the same values as one of the library.
macro_rules! same_values {
    ($(#[$doc:meta])* $name:ident = $inner:ident: $($value:ident),+) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
        #[serde(rename_all = "snake_case")]
        #[expect(missing_docs, reason = "the library's type describes the values")]
        pub enum $name { $($value),+ }

        impl From<$inner> for $name {
            fn from(value: $inner) -> Self {
                match value { $($inner::$value => Self::$value),+ }
            }
        }

        impl From<$name> for $inner {
            fn from(value: $name) -> Self {
                match value { $($name::$value => Self::$value),+ }
            }
        }
    };
}

same_values! {
    /// A kind of proposal.
    CardName = Card: Copies, Clutter, Clocks, Dates, Places, Folders, Trips, Captions, Twins, Stacks
}

same_values! {
    /// Why something is proposed.
    ProposalReason = Reason: Copy, Screenshot, Document, Tiny, Forwarded, ClockReset, ClockOff, FolderName, Neighbours,
        Track, Undated, NewAlbum, ExistingAlbum, BeforeCamera, OutOfOrder, OtherYear, Scanned, Zone, BusyDay, TripArea,
        CameraText, SavedOver, Hemisphere, SameMoment
}

same_values! {
    /// Where a guessed value came from.
    GuessedFrom = GuessSource: Neighbours, Folder, Clock, Track, TripRegion, TripCountry
}

same_values! {
    /// What people answer. `trash` is like `accept`, but moves clutter to the trash instead of the archive.
    TidyAnswer = Verdict: Accept, Trash, Dismiss
}

kinfolio_common::hex_id!(
    /// The id of a proposal, or the version of a card.
    ProposalId, 8, "a proposal's id"
);

/// What is left to sort.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TidyCards {
    /// The cards that have proposals, in the best order for working through them.
    pub cards: Vec<TidyCard>,
}

/// The proposals of one kind.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TidyCard {
    /// The kind.
    pub card: CardName,
    /// Stands for all its proposals in an answer. It changes with any of them.
    #[cfg_attr(feature = "openapi", schema(value_type = String))]
    pub version: ProposalId,
    /// The number of its proposals.
    pub total: u64,
    /// How many of them can be accepted.
    pub acceptable: u64,
    /// The sum of their counts.
    pub photos: u64,
    /// The size of these photos.
    pub bytes: u64,
    /// The requested ones.
    pub proposals: Vec<ProposalBody>,
}

/// Something that can be accepted or dismissed. It has the same id on every device.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ProposalBody {
    /// A hash of all that it would do.
    #[cfg_attr(feature = "openapi", schema(value_type = String))]
    pub id: ProposalId,
    /// Why it is made.
    pub reason: ProposalReason,
    /// The album, folder, camera, place or caption that it is about, or empty.
    pub title: String,
    /// `false` if only a person can tell the date. Set it with an edit, or dismiss the proposal.
    pub acceptable: bool,
    /// Whether accepting the whole card passes it over: it adds to an album that exists, or its album needs a name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_own_answer: bool,
    /// The number of its photos.
    pub count: u64,
    /// The earliest capture time afterwards, as exactly as it is known.
    pub first: Option<String>,
    /// The latest one.
    pub last: Option<String>,
    /// By how much a clock is corrected.
    pub shift_seconds: Option<i64>,
    /// Its first photos.
    pub photos: Vec<ProposedPhoto>,
    /// Only from `/api/v1/tidy/trip`: its photos and all others of its days that its album lacks, the earliest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub photos_of_days: Vec<TripPhoto>,
}

/// A photo that can go into the album of a trip.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TripPhoto {
    /// The photo.
    pub id: String,
    /// Its capture time, as exactly as it is known.
    pub taken_at: Option<String>,
    /// `false` if it goes into the album only when an answer names it in `also`.
    pub proposed: bool,
}

/// What would happen to one photo.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ProposedPhoto {
    /// The photo.
    pub id: String,
    /// The photo that stays in place of this copy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub keep: Option<String>,
    /// Its new capture time, as exactly as it is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taken_at: Option<String>,
    /// Its new `[lat, lon]`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<[f64; 2]>,
}

/// An answer to proposals of one card.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct TidyBody {
    /// The card.
    pub card: CardName,
    /// The answer.
    pub answer: TidyAnswer,
    /// The ids of proposals, or the card's `version`. Without it, whatever the card has now. Accepting a whole card
    /// leaves out proposals with `needs_own_answer`.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<Vec<String>>))]
    pub proposals: Option<Vec<ProposalId>>,
    /// Photos that stay as they are, and are not proposed again.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub except: Vec<FileHash>,
    /// With one trip: further photos for its album, from its `photos_of_days`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub also: Vec<FileHash>,
    /// With a single proposal for an album: the name for that, in place of its title. If an album has this name, it
    /// gets the photos.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// With several proposals of the card `trips`: they are one trip, and get one album.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub join: bool,
    /// The first day of that one trip, such as `2024-07-03`. Its earlier photos stay as they are. On a day that it did
    /// not have, it gets the photos of its cameras.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub first_day: Option<TripDay>,
    /// The same for its last day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub last_day: Option<TripDay>,
}

/// A day such as `2024-07-03`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct TripDay(WallTime);

impl TryFrom<String> for TripDay {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let day = text
            .parse()
            .ok()
            .filter(|day: &WallTime| day.precision == Precision::Day);
        day.map(Self).ok_or("expected a day such as 2024-07-03")
    }
}

impl From<TripDay> for String {
    fn from(day: TripDay) -> Self {
        day.0.known_part()
    }
}

/// What a person has changed about a trip.
pub fn correction(joins: bool, first: Option<TripDay>, last: Option<TripDay>) -> tidy::Correction {
    let [first, last] = [first, last].map(|day| day.map(|day| day.0));
    tidy::Correction {
        joins,
        days: tidy::Days { first, last },
    }
}

impl TidyCard {
    /// The sums of `all` its proposals, with the requested ones.
    pub fn new(card: Card, all: &[Proposal], proposals: Vec<ProposalBody>) -> Self {
        Self {
            card: card.into(),
            version: ProposalId(tidy::version(all).to_be_bytes()),
            total: all.len() as u64,
            acceptable: all.iter().filter(|one| one.can_be_accepted()).count() as u64,
            photos: all.iter().map(|one| one.steps.len() as u64).sum(),
            bytes: all.iter().map(|one| one.bytes).fold(0, u64::saturating_add),
            proposals,
        }
    }
}

impl ProposalBody {
    /// Converts a proposal, with at most `photos_max` of its photos.
    pub fn new(proposal: &Proposal, photos_max: usize) -> Self {
        let photos = proposal.steps.iter().take(photos_max).map(|(id, step)| {
            let mut photo = ProposedPhoto {
                id: id.to_string(),
                ..ProposedPhoto::default()
            };
            match step {
                Step::MergeInto(kept) | Step::JoinTo(kept, _) => {
                    photo.keep = Some(kept.to_string());
                }
                Step::Date(guess) => photo.taken_at = Some(guess.value.known_part()),
                Step::Move(at) => photo.position = Some([at.lat, at.lon]),
                Step::Place(guess) => photo.position = Some([guess.value.lat, guess.value.lon]),
                Step::PutAway | Step::Album(_) | Step::RemoveCaption | Step::Ask => {}
            }
            photo
        });
        Self {
            id: ProposalId(proposal.id.to_be_bytes()),
            reason: proposal.reason.into(),
            title: proposal.title.clone(),
            acceptable: proposal.can_be_accepted(),
            needs_own_answer: proposal.needs_own_answer(),
            count: proposal.steps.len() as u64,
            first: proposal.period.map(|(first, _)| first.known_part()),
            last: proposal.period.map(|(_, last)| last.known_part()),
            shift_seconds: proposal.shift_ms.map(|ms| ms / 1000),
            photos: photos.collect(),
            photos_of_days: Vec::new(),
        }
    }
}

impl From<CorrectedTrip> for ProposalBody {
    fn from(trip: CorrectedTrip) -> Self {
        let photos = trip.photos.iter().map(|photo| TripPhoto {
            id: photo.id.to_string(),
            taken_at: photo.taken.map(WallTime::known_part),
            proposed: photo.is_proposed,
        });
        Self {
            photos_of_days: photos.collect(),
            ..Self::new(&trip.proposal, usize::MAX)
        }
    }
}

impl From<TidyBody> for tidy::Decision {
    fn from(body: TidyBody) -> Self {
        Self {
            card: body.card.into(),
            seen: body
                .proposals
                .map(|ids| ids.iter().map(|id| u64::from_be_bytes(id.0)).collect()),
            except: body.except.into_iter().collect(),
            also: body.also.into_iter().collect(),
            verdict: body.answer.into(),
            name: body.name,
            correction: correction(body.join, body.first_day, body.last_day),
        }
    }
}

/// The folders directly in one.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SourceFolders {
    /// By name.
    pub folders: Vec<SourceFolder>,
}

/// A folder in which photos were found.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SourceFolder {
    /// Its path from the imported folder on. `path:` in a query finds its photos.
    pub path: String,
    /// The photos in it and in its folders, without hidden ones.
    pub count: u64,
    /// Whether it has folders with photos.
    pub has_folders: bool,
}

impl From<Folder> for SourceFolder {
    fn from(
        Folder {
            path,
            count,
            has_folders,
        }: Folder,
    ) -> Self {
        Self {
            path,
            count,
            has_folders,
        }
    }
}
