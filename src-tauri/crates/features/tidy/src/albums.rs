//! Decides which album a group of photos becomes or joins, for folders, trips and events alike.

use std::collections::HashMap;

use kinfolio_catalog::LabelKind;
use kinfolio_search::folded;

use crate::proposal::{Card, Proposal, Reason, Step};
use crate::shot::{Shot, by_frequency};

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

    /// Proposes an album with this name, unless the group has one under any name. Then it proposes the photos that the
    /// album lacks. Further photos do not bring back an album that was dismissed or deleted.
    pub(crate) fn propose(
        &self,
        card: Card,
        topic: u64,
        name: &str,
        group: &[&Shot],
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
                None => (name.as_str(), Reason::NewAlbum),
            };
        let open = group.iter().filter(|shot| {
            shot.answer(topic).is_none() && shot.albums.iter().all(|other| other != album)
        });
        let proposal = Proposal::new(card, reason, album, open.map(|shot| (*shot, Step::Album)));
        (!proposal.steps.is_empty()).then_some(Proposal { topic, ..proposal })
    }
}
