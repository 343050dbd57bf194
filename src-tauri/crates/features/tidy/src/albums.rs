//! Decides which album a group of photos becomes or joins, for folders, trips and events alike.

use kinfolio_catalog::{FileHash, Guess, LabelKind, Position};
use kinfolio_search::folded;
use kinfolio_search::homes::km;
use kinfolio_search::journey::STOP_KM;

use crate::hashing::HashMap;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, by_frequency};

/// A day with fewer positions is no stop.
const STOP_PHOTOS_MIN: usize = 3;

/// Photos that belong into one album.
pub(crate) struct Group<'s> {
    pub(crate) name: String,
    /// In the order of time.
    pub(crate) members: Vec<&'s Shot>,
    /// Why a new album is proposed.
    pub(crate) reason: Reason,
    /// The region or country for those of a trip's photos that have no place.
    pub(crate) areas: HashMap<FileHash, Guess<Position>>,
}

impl<'s> Group<'s> {
    pub(crate) fn new(name: String, members: Vec<&'s Shot>) -> Self {
        Self {
            name,
            members,
            reason: Reason::NewAlbum,
            areas: HashMap::default(),
        }
    }
}

/// The household's albums.
pub(crate) struct Albums<'s> {
    sizes: HashMap<&'s str, usize>,
    /// By their names without case and accents.
    spellings: HashMap<String, &'s str>,
}

impl<'s> Albums<'s> {
    pub(crate) fn of(shots: &[&'s Shot]) -> Self {
        let sizes = by_frequency(
            shots
                .iter()
                .flat_map(|shot| &shot.albums)
                .map(String::as_str),
        );
        Self {
            spellings: sizes
                .iter()
                .rev()
                .map(|(name, _)| (folded(name), *name))
                .collect(),
            sizes: sizes.into_iter().collect(),
        }
    }

    /// Proposes an album for a group, unless it has one under any name. Then it proposes the photos that the album
    /// lacks, and those in it that lack their area. Further photos do not bring back an album that was dismissed or
    /// deleted.
    pub(crate) fn propose(
        &self,
        card: Card,
        topic: u64,
        Group {
            name,
            members: group,
            reason,
            areas,
        }: &Group<'_>,
    ) -> Option<Proposal> {
        let answered = |answer| {
            group
                .iter()
                .filter(|shot| shot.answer(topic) == Some(answer))
                .count()
        };
        let accepted = answered(true);
        let dismissed = answered(false);
        let name = LabelKind::Albums.label(name).ok()?;
        let named = self.spellings.get(&folded(&name)).copied();
        let shares = by_frequency(
            group
                .iter()
                .flat_map(|shot| &shot.albums)
                .map(String::as_str),
        );
        let is_about_it = |(album, count): &(&str, usize)| {
            let lies_within = 5 * count >= 4 * self.sizes[album];
            let was_accepted = accepted > 0 && 2 * count > accepted;
            let has_most = 2 * count > group.len();
            // The folder of one camera has fewer than half of a trip's photos, but some from most of its days.
            let is_about_all = || {
                let (days, with_album) = count_days(group, album);
                let spans_it = 2 * with_album > days && (has_most || days > 2);
                match card {
                    Card::Trips => spans_it && has_all_stops(group, album),
                    _ => has_most || spans_it,
                }
            };
            lies_within
                && (was_accepted && card != Card::Trips
                    || is_about_all()
                    || is_renamed(group, album, topic))
        };
        let (album, reason) =
            match named.or(shares.into_iter().find(is_about_it).map(|(album, _)| album)) {
                _ if dismissed > accepted => return None,
                Some(album) => (album, Reason::ExistingAlbum),
                None if accepted > 0 => return None,
                None => (name.as_str(), *reason),
            };
        let is_in = |shot: &Shot| is_in(shot, album);
        let is_open = |shot: &&&Shot| match shot.answer(topic) {
            None | Some(true) if is_in(shot) => areas.contains_key(&shot.id),
            answer => answer.is_none(),
        };
        let open: Vec<_> = group.iter().filter(is_open).collect();
        let reason = if open.iter().all(|shot| is_in(shot)) {
            Reason::TripArea
        } else {
            reason
        };
        let steps = open
            .into_iter()
            .map(|shot| (*shot, Step::Album(areas.get(&shot.id).copied())));
        let proposal = Proposal::new(card, reason, album, steps);
        (!proposal.steps.is_empty()).then_some(Proposal { topic, ..proposal })
    }
}

fn is_in(shot: &Shot, album: &str) -> bool {
    shot.albums.iter().any(|other| other == album)
}

/// The number of days with photos, and of those with a photo in the album.
fn count_days(group: &[&Shot], album: &str) -> (usize, usize) {
    let days = || group.chunk_by(|one, other| one.day() == other.day());
    let with_album = days().filter(|day| day.iter().any(|shot| is_in(shot, album)));
    (days().count(), with_album.count())
}

/// Whether an album has nearly all photos for which a proposal was accepted. Then it is the album of that proposal.
fn is_renamed(group: &[&Shot], album: &str, topic: u64) -> bool {
    let accepted = || group.iter().filter(|shot| shot.answer(topic) == Some(true));
    4 * accepted().filter(|shot| is_in(shot, album)).count() > 3 * accepted().count()
}

/// Whether an album has a photo from each place where the family has spent a day. For example, the album of Lyon is not
/// about a journey to Dijon and Lyon, although it has most of the photos.
fn has_all_stops(group: &[&Shot], album: &str) -> bool {
    let days = || group.chunk_by(|one, other| one.day() == other.day());
    let positions = |day: &[&Shot]| Vec::from_iter(day.iter().filter_map(|shot| shot.position));
    // A camera without GPS was where the phones were on that day.
    let covered = days().flat_map(|day| {
        let own = Vec::from_iter(day.iter().copied().filter(|shot| is_in(shot, album)));
        let found = positions(&own);
        let found = if found.is_empty() && !own.is_empty() {
            positions(day)
        } else {
            found
        };
        [found.first().copied(), found.last().copied()]
    });
    let covered = Vec::from_iter(covered.flatten());
    let is_covered = |position: &Position| covered.iter().any(|one| km(*one, *position) <= STOP_KM);
    days().all(|day| {
        let found = positions(day);
        let has_own = day.iter().any(|shot| is_in(shot, album));
        // One or two photos are from the way there.
        has_own || found.len() < STOP_PHOTOS_MIN || found.iter().any(is_covered)
    })
}
