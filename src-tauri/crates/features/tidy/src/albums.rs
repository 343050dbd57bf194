//! Decides which album a group of photos becomes or joins, for folders, trips and events alike.

use kinfolio_catalog::{FileHash, Guess, LabelKind, Position};
use kinfolio_search::folded;

use crate::hashing::HashMap;
use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, by_frequency};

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
            // The folder of one camera has fewer than half of a trip's photos, but some from most of its days.
            let days = || group.chunk_by(|one, other| one.day() == other.day());
            let has_some = |day: &&[&Shot]| {
                day.iter()
                    .any(|shot| shot.albums.iter().any(|other| other == album))
            };
            let spans_it =
                || days().count() > 2 && 2 * days().filter(has_some).count() > days().count();
            lies_within
                && (2 * count > group.len() || spans_it() || accepted > 0 && 2 * count > accepted)
        };
        let (album, reason) =
            match named.or(shares.into_iter().find(is_about_it).map(|(album, _)| album)) {
                _ if dismissed > accepted => return None,
                Some(album) => (album, Reason::ExistingAlbum),
                None if accepted > 0 => return None,
                None => (name.as_str(), *reason),
            };
        let is_in = |shot: &Shot| shot.albums.iter().any(|other| other == album);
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
