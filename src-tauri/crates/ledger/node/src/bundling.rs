//! Divides the stored pending batches into bundles, the files in which pending edits travel through the backup or
//! directly to another device. `Node::bundles` calls this.
//!
//! A bundle has consecutive batches of one incarnation of one device. This module only plans the bundles, from the
//! summaries in memory. The caller reads them from the disk one at a time, so that months of pending edits need not fit
//! into memory.

use std::collections::BTreeMap;
use std::sync::Arc;

use ed25519_dalek::VerifyingKey;
use kinfolio_chain::bundle::BUNDLE_BATCHES_MAX;
use kinfolio_chain::store::{StoreError, StoredBatch};
use kinfolio_chain::{Bundle, Configuration, EditId, EditRange};

use crate::engine::Waiting;

/// Most bytes of a bundle with more than one batch.
const BYTES_MAX: usize = 2 << 20;

/// A bundle whose batches have not been read yet.
#[derive(Clone, Debug)]
pub struct BundlePlan {
    /// The edits in the bundle.
    pub range: EditRange,
    /// The author's public key.
    key: VerifyingKey,
    /// The author's last pending edit before the first batch. The receiver needs that edit first.
    follows: Option<EditId>,
    batches: Vec<Arc<StoredBatch>>,
    bytes: usize,
}

impl BundlePlan {
    /// Reads the batches.
    ///
    /// # Errors
    /// If the pending log is damaged or cannot be read.
    pub fn read(&self) -> Result<Bundle, StoreError> {
        let batches = self
            .batches
            .iter()
            .map(|batch| batch.read())
            .collect::<Result<_, _>>()?;
        Ok(Bundle {
            key: self.key,
            follows: self.follows,
            batches,
        })
    }
}

impl Waiting {
    /// Plans bundles for the batches that `is_wanted` accepts. Adopted copies, and batches whose author is not in
    /// `members`, are left out.
    pub fn bundles(
        &self,
        members: &Configuration,
        is_wanted: impl Fn(&EditRange) -> bool,
    ) -> Vec<BundlePlan> {
        let mut plans = Vec::<BundlePlan>::new();
        let mut last_edits = BTreeMap::new();
        for batch in &self.batches {
            let range = batch.summary.range;
            let bytes = batch.summary.bytes;
            // A batch that is left out below still counts as the predecessor of its device's next batch.
            let follows = last_edits.insert(range.author.device, range.last());
            let Some(author) = members
                .member(range.author.device)
                .filter(|_| !batch.summary.is_copy && is_wanted(&range))
            else {
                continue;
            };
            match plans.last_mut() {
                // The batch extends the last bundle if it directly follows that bundle's edits, and the limits allow
                // it.
                Some(plan)
                    if (plan.range.author, plan.range.end) == (range.author, range.start)
                        && plan.bytes + bytes <= BYTES_MAX
                        && plan.batches.len() < BUNDLE_BATCHES_MAX =>
                {
                    plan.range.end = range.end;
                    plan.bytes += bytes;
                    plan.batches.push(Arc::clone(batch));
                }
                _ => plans.push(BundlePlan {
                    range,
                    key: author.key,
                    follows,
                    batches: vec![Arc::clone(batch)],
                    bytes,
                }),
            }
        }
        plans
    }
}
