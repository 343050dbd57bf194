//! The result of the rules. A [`Proposal`] says what would happen to which photos ([`Step`]), and why ([`Reason`]).
//!
//! Proposals are not stored. The app names a proposal by its `id`, which is a hash of its effect. If an import adds
//! photos to a proposed album while a person is looking at it, the id changes. `library/tidy.rs` then refuses the
//! answer, instead of changing photos that the person has not seen.
//!
//! Answers are stored in the ledger, on each photo, under the proposal's `topic`. That is why a dismissed proposal does
//! not come back on any device.

use kinfolio_catalog::{FileHash, Guess, PictureEdit, Position, Precision, WallTime};
use sha2::{Digest, Sha256};

use crate::shot::Shot;

/// A kind of proposal, and one step of the page *Tidy up*. The numbers are hashed into the topics in the ledger, and
/// must never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Card {
    /// Certain copies go to the trash.
    Copies = 0,
    /// Screenshots, documents, tiny pictures, and forwarded copies go to the archive or the trash.
    Clutter = 1,
    /// Photos whose dates contradict other evidence get the right time.
    Clocks = 2,
    /// Undated photos get a date.
    Dates = 3,
    /// Photos without a position get one.
    Places = 4,
    /// Folders become albums.
    Folders = 5,
    /// Trips and events become albums.
    Trips = 6,
    /// Texts that a camera has written are removed from the captions.
    Captions = 7,
    /// A photo that was saved over another one becomes a version of that.
    Twins = 8,
    /// The best shot of a moment stays, and the others go to the trash.
    Stacks = 9,
}

impl Card {
    /// The key under which a photo remembers the answer to a proposal of this card. A photo is asked once for each
    /// `subject`. Only [`Card::Folders`] has subjects, the names of albums, because a photo can be in several folders.
    /// The other cards pass an empty subject.
    pub fn topic(self, subject: &str) -> u64 {
        first_64_bits(Sha256::new_with_prefix([self as u8]).chain_update(subject))
    }
}

/// Why something is proposed. "They" are the photos of the proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    /// They are copies of a better photo.
    Copy,
    /// They are screenshots.
    Screenshot,
    /// They are documents, or pictures of some.
    Document,
    /// They are as small as icons and thumbnails.
    Tiny,
    /// They came through a messenger, and the library has their originals.
    Forwarded,
    /// The camera's clock had lost its setting.
    ClockReset,
    /// The camera's clock differed from the clocks of the family's other cameras, or from the local time.
    ClockOff,
    /// The name of a folder has the date.
    FolderName,
    /// The photos before and after them have the date or place.
    Neighbours,
    /// A GPX track has the place.
    Track,
    /// There is no evidence for their date, so a person is asked.
    Undated,
    /// They make a new album.
    NewAlbum,
    /// An album has the other photos of their folder, trip or event.
    ExistingAlbum,
    /// Their date is years before the dates of all other photos from their camera.
    BeforeCamera,
    /// Their date does not fit the numbers of their files.
    OutOfOrder,
    /// The name of their folder has another year.
    OtherYear,
    /// Their date is when they were scanned.
    Scanned,
    /// The photos around them are from another time zone.
    Zone,
    /// A day has unusually many photos. People should name its album.
    BusyDay,
    /// They are in the album of their trip already, and only get its region or country.
    TripArea,
    /// Their camera has written their caption.
    CameraText,
    /// The photo has the name and folder of an earlier photo, and may be the same shot.
    SavedOver,
    /// Their files do not say north or south, or east or west, and other photos of that hour are in another hemisphere.
    Hemisphere,
    /// They are further shots of one moment.
    SameMoment,
}

/// What accepting does to one photo.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Step {
    /// The photo goes to the trash, and the given photo takes over its details.
    MergeInto(FileHash),
    /// The photo becomes a later version of the given photo, and is shown in its place.
    JoinTo(FileHash, PictureEdit),
    /// The photo goes to the archive or the trash, as the person chooses.
    PutAway,
    /// The photo gets this capture time.
    Date(Guess<WallTime>),
    /// The photo has no position, and gets this one.
    Place(Guess<Position>),
    /// This position replaces the one in the photo's file.
    Move(Position),
    /// The photo is added to the album named by [`Proposal::title`], and may get the region or country of its trip.
    Album(Option<Guess<Position>>),
    /// The photo loses its caption. [`Proposal::title`] has the caption's text.
    RemoveCaption,
    /// Only a person can tell its date. The proposal can be dismissed, but not accepted.
    Ask,
}

/// Something that can be accepted or dismissed as a whole.
#[derive(Clone, Debug, PartialEq)]
pub struct Proposal {
    /// A hash of the card, the title and the steps. It changes when the proposal's effect does.
    pub id: u64,
    /// Its card.
    pub card: Card,
    /// The key under which its photos remember the answer. See [`Card::topic`].
    pub topic: u64,
    /// Why it is made.
    pub reason: Reason,
    /// The album, folder, camera, place or file that it is about. Empty for clutter.
    pub title: String,
    /// Its photos, at least one. The steps are all of one kind.
    pub steps: Vec<(FileHash, Step)>,
    /// The earliest and the latest capture time that its photos have once it is accepted. Undated photos do not count.
    pub period: Option<(WallTime, WallTime)>,
    /// By how much a clock is corrected, in milliseconds.
    pub shift_ms: Option<i64>,
    /// The size of its photos.
    pub bytes: u64,
}

impl Proposal {
    /// Builds a proposal with the card's default topic, and computes its id, period and size from the steps.
    pub(crate) fn new<'s>(
        card: Card,
        reason: Reason,
        title: &str,
        steps: impl IntoIterator<Item = (&'s Shot, Step)>,
    ) -> Self {
        let mut hash = Sha256::new_with_prefix([card as u8]).chain_update(title);
        let mut times = Vec::new();
        let mut bytes = 0_u64;
        let steps = steps.into_iter().map(|(shot, step)| {
            hash.update(shot.id.0);
            match step {
                Step::MergeInto(kept) | Step::JoinTo(kept, _) => hash.update(kept.0),
                Step::Date(guess) => hash.update(guess.value.wall_ms.to_be_bytes()),
                Step::Move(value)
                | Step::Place(Guess { value, .. })
                | Step::Album(Some(Guess { value, .. })) => {
                    hash.update([value.lat, value.lon].map(f64::to_be_bytes).as_flattened());
                }
                Step::PutAway | Step::Album(None) | Step::RemoveCaption | Step::Ask => {}
            }
            times.extend(match step {
                Step::Date(guess) => Some(guess.value),
                _ => (shot.dating != crate::shot::Dating::Unknown).then_some(shot.taken),
            });
            bytes = bytes.saturating_add(shot.bytes);
            (shot.id, step)
        });
        let steps = steps.collect();
        // A photo of which only the month is known would hide on which days the others were taken.
        if card == Card::Trips && times.iter().any(|time| time.precision <= Precision::Day) {
            times.retain(|time| time.precision <= Precision::Day);
        }
        times.sort_by_key(|time| time.wall_ms);
        Self {
            id: first_64_bits(hash),
            card,
            topic: card.topic(""),
            reason,
            title: title.to_owned(),
            steps,
            period: times.first().copied().zip(times.last().copied()),
            shift_ms: None,
            bytes,
        }
    }

    /// Its photos.
    pub fn ids(&self) -> impl Iterator<Item = FileHash> {
        self.steps.iter().map(|(id, _)| *id)
    }

    /// Whether accepting would do anything. A proposal that only asks for a date can only be dismissed.
    pub fn can_be_accepted(&self) -> bool {
        !matches!(self.steps.first(), Some((_, Step::Ask)))
    }

    /// Whether accepting its whole card passes it over. An album that exists is somebody's work, and only they know
    /// whether the next day's outing belongs in "Zoo". A busy day has only its date for a name.
    pub fn needs_own_answer(&self) -> bool {
        matches!(self.reason, Reason::ExistingAlbum | Reason::BusyDay)
    }
}

/// A hash of the ids of several proposals. The app sends it back with the answer to a whole card, which shows whether
/// the card still has the proposals that the person has seen.
pub fn version<'p>(proposals: impl IntoIterator<Item = &'p Proposal>) -> u64 {
    first_64_bits(proposals.into_iter().fold(Sha256::new(), |hash, proposal| {
        hash.chain_update(proposal.id.to_be_bytes())
    }))
}

/// The first 64 bits of a hash.
fn first_64_bits(hash: Sha256) -> u64 {
    let hash = hash.finalize();
    u64::from_be_bytes(std::array::from_fn(|at| hash[at]))
}
