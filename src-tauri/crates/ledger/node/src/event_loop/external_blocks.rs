//! The event loop's side of `Node::add_external_blocks`: adds decided blocks that do not come from a peer. The backup
//! feature uses this for blocks that another device has stored in the backup.

use std::sync::Arc;

use kinfolio_chain::Block;
use tokio::sync::oneshot;

use super::EventLoop;
use crate::error::{NodeError, SubmitError};

impl EventLoop {
    /// Adds `blocks` to the chain, and answers once the new tip is published.
    pub(super) fn learn(
        &mut self,
        blocks: Vec<Arc<Block>>,
        reply: oneshot::Sender<Result<(), SubmitError>>,
    ) {
        // This remains the answer if the engine is gone or fails.
        let mut learned = Err(SubmitError::Closed);
        self.attempt(|engine, clock| {
            learned = match engine.learn(clock, None, blocks)? {
                None => Ok(()),
                Some((height, refusal)) => {
                    let unfit = NodeError::Unfit { height, refusal };
                    Err(SubmitError::Ledger(Arc::new(unfit)))
                }
            };
            Ok(())
        });
        // The caller continues from the published tip.
        self.end_turn();
        // The caller may be gone.
        drop(reply.send(learned));
    }
}
