//! Divides pending batches into bundles.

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
    /// Its edits.
    pub range: EditRange,
    key: VerifyingKey,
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
    /// Bundles of the members' batches that `is_wanted` accepts.
    pub fn bundles(
        &self,
        members: &Configuration,
        is_wanted: impl Fn(&EditRange) -> bool,
    ) -> Vec<BundlePlan> {
        let mut plans = Vec::<BundlePlan>::new();
        let mut last = BTreeMap::new();
        for batch in &self.batches {
            let range = batch.summary.range;
            let bytes = batch.summary.bytes;
            let follows = last.insert(range.author.device, range.last());
            let Some(author) = members
                .member(range.author.device)
                .filter(|_| !batch.summary.is_copy && is_wanted(&range))
            else {
                continue;
            };
            match plans.last_mut() {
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
