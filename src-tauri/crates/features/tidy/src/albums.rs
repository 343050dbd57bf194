//! Decides whether a group of photos becomes a new album, joins an existing album, or is not proposed at all. The cards
//! *folders* and *trips* both end here.
//!
//! A proposal must respect what the family has done already. If they accepted "Italy" and renamed it to "Honeymoon",
//! further photos from that folder are proposed for "Honeymoon", and no second "Italy" appears. So an existing album is
//! recognised by its photos as well as by its name. An album that they dismissed or deleted is not proposed again when
//! further photos arrive.

use kinfolio_catalog::{FileHash, Guess, LabelKind, Position};
use kinfolio_search::homes::km;
use kinfolio_search::journey::STOP_KM;
use kinfolio_search::name_key;

use crate::hashing::HashMap;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, by_frequency};

/// A day of a trip counts as a stop only if it has at least this many photos with a position.
const STOP_PHOTOS_MIN: usize = 3;

/// Photos that belong in one album.
pub(crate) struct Group<'s> {
    /// The name that a new album would get.
    pub(crate) name: String,
    /// In the order of time.
    pub(crate) members: Vec<&'s Shot>,
    /// Why a new album is proposed.
    pub(crate) reason: Reason,
    /// For a trip: the region or country of each member that has no place.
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
    /// The number of photos in each album.
    sizes: HashMap<&'s str, usize>,
    /// The name of each album, by that name without case and accents. If two albums collide, the larger album wins.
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
                .map(|(name, _)| (name_key(name), *name))
                .collect(),
            sizes: sizes.into_iter().collect(),
        }
    }

    /// Proposes a new album for a group. If the group has an album already, under any name, it proposes the photos that
    /// the album lacks, and those in the album that lack their area.
    ///
    /// Returns `None` if there is nothing to add, or the group's album was dismissed or deleted.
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
        let same_name = self.spellings.get(&name_key(&name)).copied();
        let photos_per_album = by_frequency(
            group
                .iter()
                .flat_map(|shot| &shot.albums)
                .map(String::as_str),
        );
        // Whether an album with another name is this group's album. `count` of the group's photos are in it. At least
        // 80 % of the album must lie within the group, which rules out an album such as "Best of 2019".
        let is_album_of_group = |(album, count): &(&str, usize)| {
            let lies_within = 5 * count >= 4 * self.sizes[album];
            let was_accepted = accepted > 0 && 2 * count > accepted;
            let has_most = 2 * count > group.len();
            // The folder of one camera has fewer than half of a trip's photos, but some from most of its days.
            let covers_group = || {
                let (days, with_album) = count_days(group, album);
                let covers_most_days = 2 * with_album > days && (has_most || days > 2);
                match card {
                    Card::Trips => covers_most_days && has_all_stops(group, album),
                    _ => has_most || covers_most_days,
                }
            };
            lies_within
                && (was_accepted && card != Card::Trips
                    || covers_group()
                    || is_renamed(group, album, topic))
        };
        let (album, reason) = match same_name.or(photos_per_album
            .into_iter()
            .find(is_album_of_group)
            .map(|(album, _)| album))
        {
            _ if dismissed > accepted => return None,
            Some(album) => (album, Reason::ExistingAlbum),
            // The proposal was accepted, but its album is gone, so somebody has deleted it.
            None if accepted > 0 => return None,
            None => (name.as_str(), *reason),
        };
        let is_in = |shot: &Shot| is_in(shot, album);
        // A photo in the album is proposed only for its area. Any other photo is proposed only if it has no answer, so
        // a photo that somebody removed from the album stays out.
        let is_proposed = |shot: &&&Shot| match shot.answer(topic) {
            None | Some(true) if is_in(shot) => areas.contains_key(&shot.id),
            answer => answer.is_none(),
        };
        let proposed: Vec<_> = group.iter().filter(is_proposed).collect();
        let reason = if proposed.iter().all(|shot| is_in(shot)) {
            Reason::TripArea
        } else {
            reason
        };
        let steps = proposed
            .into_iter()
            .map(|shot| (*shot, Step::Album(areas.get(&shot.id).copied())));
        let proposal = Proposal::new(card, reason, album, steps);
        (!proposal.steps.is_empty()).then_some(Proposal { topic, ..proposal })
    }
}

fn is_in(shot: &Shot, album: &str) -> bool {
    shot.albums.iter().any(|other| other == album)
}

/// The number of days on which `group` has photos, and the number of those days with a photo in `album`.
fn count_days(group: &[&Shot], album: &str) -> (usize, usize) {
    let days = || group.chunk_by(|one, other| one.day() == other.day());
    let with_album = days().filter(|day| day.iter().any(|shot| is_in(shot, album)));
    (days().count(), with_album.count())
}

/// Whether `album` has more than three quarters of the group's photos for which the proposal was accepted. It is then
/// the album that the proposal made, under a new name.
fn is_renamed(group: &[&Shot], album: &str, topic: u64) -> bool {
    let accepted = || group.iter().filter(|shot| shot.answer(topic) == Some(true));
    4 * accepted().filter(|shot| is_in(shot, album)).count() > 3 * accepted().count()
}

/// Whether `album` has a photo from each place where the family spent a day. For example, the album "Lyon" is not the
/// album of a journey to Dijon and Lyon, even if it has most of the photos.
fn has_all_stops(group: &[&Shot], album: &str) -> bool {
    let days = || group.chunk_by(|one, other| one.day() == other.day());
    let positions = |day: &[&Shot]| Vec::from_iter(day.iter().filter_map(|shot| shot.position));
    // The places that the album covers. If its photos of a day have no positions, their camera is assumed to have been
    // where the phones were.
    let covered = days().flat_map(|day| {
        let in_album = Vec::from_iter(day.iter().copied().filter(|shot| is_in(shot, album)));
        let found = positions(&in_album);
        let found = if found.is_empty() && !in_album.is_empty() {
            positions(day)
        } else {
            found
        };
        [found.first().copied(), found.last().copied()]
    });
    let covered = Vec::from_iter(covered.flatten());
    let is_covered =
        |position: &Position| covered.iter().any(|known| km(*known, *position) <= STOP_KM);
    days().all(|day| {
        let found = positions(day);
        let is_in_album = day.iter().any(|shot| is_in(shot, album));
        // A day with only one or two positions was spent on the way, and is no stop.
        is_in_album || found.len() < STOP_PHOTOS_MIN || found.iter().any(is_covered)
    })
}
