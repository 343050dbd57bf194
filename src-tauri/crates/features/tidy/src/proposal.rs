//! A proposal: what would happen to which photos, and why.

use kinfolio_catalog::{FileHash, Guess, PictureEdit, Position, Precision, WallTime};
use sha2::{Digest, Sha256};

use crate::shot::Shot;

/// A kind of proposal. The numbers are part of the topics in the ledger, and must never change.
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
    /// The best shot of a moment stays, and the others go to the trash. It is listed only on request, because a program
    /// that accepts all cards does not expect to lose pictures.
    Stacks = 9,
}

impl Card {
    /// The number under which photos remember an answer. A photo can be asked about each `subject` once.
    pub fn topic(self, subject: &str) -> u64 {
        short(Sha256::new_with_prefix([self as u8]).chain_update(subject))
    }
}

/// Why something is proposed.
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
    /// The camera's clock was away from those of the phones.
    ClockOff,
    /// The name of a folder has the date.
    FolderName,
    /// The photos before and after them have the date or place.
    Neighbours,
    /// A GPX track has the place.
    Track,
    /// Nothing tells their date.
    Undated,
    /// They make a new album.
    NewAlbum,
    /// An album has the other photos of their folder, trip or event.
    ExistingAlbum,
    /// Their date is from years before all other photos of their camera.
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
    /// It has the name and folder of an earlier photo, and may be the same shot.
    SavedOver,
    /// Their files do not say north or south, or east or west, and other photos of that hour are in the other half.
    Hemisphere,
    /// They are further shots of one moment.
    SameMoment,
}

/// What accepting does to one photo.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Step {
    /// It is merged into this photo, and goes to the trash.
    MergeInto(FileHash),
    /// It becomes a later version of this photo, and is shown for it.
    JoinTo(FileHash, PictureEdit),
    /// It goes to the archive or the trash.
    PutAway,
    /// It gets this time.
    Date(Guess<WallTime>),
    /// It gets this position.
    Place(Guess<Position>),
    /// This position replaces the one in its file.
    Move(Position),
    /// It is added to the album that the title names, and may get the region or country of its trip.
    Album(Option<Guess<Position>>),
    /// It loses its caption, which is the title.
    RemoveCaption,
    /// Only a person can tell its date. The proposal can be dismissed, but not accepted.
    Ask,
}

/// Something that can be accepted or dismissed as a whole.
#[derive(Clone, Debug, PartialEq)]
pub struct Proposal {
    /// A hash of all that it would do.
    pub id: u64,
    /// Its card.
    pub card: Card,
    /// The topic of the answer.
    pub topic: u64,
    /// Why it is made.
    pub reason: Reason,
    /// The album, folder, camera, place or file that it is about. Empty for clutter.
    pub title: String,
    /// Its photos, at least one. The steps are all of one kind.
    pub steps: Vec<(FileHash, Step)>,
    /// The earliest and the latest capture time afterwards, of those that are known.
    pub period: Option<(WallTime, WallTime)>,
    /// By how much a clock is corrected, in milliseconds.
    pub shift_ms: Option<i64>,
    /// The size of its photos.
    pub bytes: u64,
}

impl Proposal {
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
            id: short(hash),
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

    /// `false` if it only asks for a date.
    pub fn can_be_accepted(&self) -> bool {
        !matches!(self.steps.first(), Some((_, Step::Ask)))
    }
}

/// A hash of several proposals, which shows whether they are still those that somebody has seen.
pub fn version<'p>(proposals: impl IntoIterator<Item = &'p Proposal>) -> u64 {
    short(proposals.into_iter().fold(Sha256::new(), |hash, proposal| {
        hash.chain_update(proposal.id.to_be_bytes())
    }))
}

fn short(hash: Sha256) -> u64 {
    let hash = hash.finalize();
    u64::from_be_bytes(std::array::from_fn(|at| hash[at]))
}
