//! Takes blocks and pending batches apart, and replays each edit with what its author had seen and may do.

use kinfolio_chain::{Batch, Block, EditId, Height, Payload, Summary};
use kinfolio_edits::merge::{Author, Seen, Stamp};
use kinfolio_edits::payload::EditContext;
use kinfolio_edits::rules::MergeRules;

use super::{EditOrigin, Replay};
use crate::FileHash;
use crate::pending_rights::Rights;
use crate::state::EditPosition;
use crate::writing::Tables;
use crate::{CatalogError, tables};

/// Who has written some edits, and what they had seen.
#[derive(Clone, Debug)]
pub struct Source {
    /// The id of the first edit.
    pub first: EditId,
    /// The height of the last block that the author had seen.
    pub base: Height,
    /// The last pending edits that the author had seen.
    pub seen: Vec<EditId>,
    /// Whether the edits are an adopted copy.
    pub is_copy: bool,
}

impl Source {
    /// That of a batch.
    pub fn of(batch: Summary) -> Self {
        Self {
            first: batch.range.first(),
            base: batch.base,
            seen: batch.seen,
            is_copy: batch.is_copy,
        }
    }
}

/// A [`Replay`] of whole blocks or batches, within one transaction.
pub(crate) struct BlockReplay<'t> {
    replay: Replay<'t>,
    /// The mark of the last block, see `tables::mark`.
    tip: Option<u64>,
}

impl<'t> BlockReplay<'t> {
    pub(crate) fn on(tables: Tables<'t>) -> Result<Self, CatalogError> {
        Ok(Self {
            replay: Replay::on(tables)?,
            tip: None,
        })
    }

    pub(crate) fn block(&mut self, block: &Block) -> Result<(), CatalogError> {
        let height = block.height();
        self.tip = Some(tables::mark(block.hash()));
        let header = block.header();
        // A membership edit without effect is void.
        let membership = block
            .membership()
            .filter(|_| header.config_hash_next != header.config_hash);
        if let Some(membership) = membership {
            self.replay.levels.change(&membership.change);
            self.replay.state.member_changes(&membership.change)?;
        }
        let mut index = 0;
        for batch in block.batches() {
            self.batch(
                batch,
                (height, index),
                Some(header.timestamp_ms),
                Rights::All,
            )?;
            index += batch.payloads.len() as u32;
        }
        self.replay.levels.end_block();
        Ok(())
    }

    /// Applies a batch whose first edit has this position. A pending one has no time.
    pub(crate) fn batch(
        &mut self,
        batch: &Batch,
        at: EditPosition,
        block_time_ms: Option<i64>,
        rights: Rights,
    ) -> Result<(), CatalogError> {
        let summary = Summary::of(batch);
        let count = summary.range.count().max(1) as usize;
        let source = Source {
            base: self.replay.state.base_of(batch)?,
            ..Source::of(summary)
        };
        let payloads = &batch.payloads[..count.min(batch.payloads.len())];
        self.edits(&source, payloads, at, block_time_ms, rights)
    }

    /// The same for edits that need not be in a batch yet.
    pub(crate) fn edits(
        &mut self,
        source: &Source,
        payloads: &[Payload],
        (height, first_index): EditPosition,
        block_time_ms: Option<i64>,
        rights: Rights,
    ) -> Result<(), CatalogError> {
        let Source { first, is_copy, .. } = *source;
        let state = &mut self.replay.state;
        let was_adopted = state.note_batch(&first, is_copy)?;
        let rights = match (is_copy, was_adopted, rights) {
            (true, true, _) | (false, true, Rights::Carried) => return Ok(()),
            (true, false, _) => Rights::Adopted,
            (false, true, _) => Rights::Remainder,
            (false, false, rights) => rights,
        };
        let seen = Seen::new(source.base, &source.seen);
        state.heard.insert(first.device.0, seen.height);
        for ((index, later), payload) in (first_index..).zip(0..).zip(payloads) {
            let edit = EditId::new(first.author(), first.seq.wrapping_add(later));
            let stamp = Stamp::new(edit, height).at(index);
            let place = EditOrigin {
                author: Author {
                    stamp,
                    seen: seen.clone(),
                    // The payload tells the rules, and the context.
                    rules: MergeRules::TODAY,
                    written_ms: None,
                },
                rights,
                block_time_ms,
                context: EditContext::default(),
            };
            match payload {
                Payload::Founding(founding) => {
                    self.replay.levels.found(&founding.members);
                    self.replay.state.put_founders(&founding.members)?;
                }
                Payload::Epoch(epoch) => {
                    self.replay.levels.start_epoch(epoch);
                    self.replay.state.epoch_begins(epoch, height)?;
                }
                // The block records whether the edit takes effect.
                Payload::Membership(_) => {}
                Payload::Task(_) => {}
                Payload::Opaque(payload) => self.replay.edit(place, payload)?,
                Payload::Newer { .. } => {
                    self.replay.unknown += 1;
                    self.replay.newer += 1;
                }
            }
        }
        Ok(())
    }

    /// Whether an edit since the last call could affect photos that it does not name.
    pub(crate) fn take_was_wide(&mut self) -> bool {
        std::mem::take(&mut self.replay.was_wide)
    }

    pub(crate) fn is_continued_by(&self, block: &Block) -> Result<bool, CatalogError> {
        let tip = self.replay.state.tip()?;
        Ok(tip.is_none_or(|tip| tip == tables::mark(block.header().prev)))
    }

    /// Writes the photos and the height; returns the changed photos.
    pub(crate) fn finish(self, next: Height) -> Result<Vec<FileHash>, CatalogError> {
        let counted = [
            (tables::META_UNKNOWN, self.replay.unknown),
            (tables::META_NEWER, self.replay.newer),
        ];
        let (tables, changed) = self.replay.finish()?;
        tables.finish(next, self.tip, counted)?;
        Ok(changed)
    }
}
