//! Follows the library for the links, also while nobody looks at them.

use std::time::Duration;

use kinfolio_catalog::LibraryEdit;
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::{edit_context, send};
use kinfolio_environment::now_ms;

use crate::{Sharing, lists, unshared};

/// Timers stand still while a PC sleeps, and recognition changes smart albums without an edit. So the worker looks at
/// least this often while there is a link.
const LOOK_AGAIN_MS: i64 = 3_600_000;

/// Counts the changes that are not shared yet, and records what has left smart albums and what has expired.
pub(crate) struct ComparingLinks;

impl Worker<Sharing> for ComparingLinks {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Sharing> =
        Errors::Log("cannot compare the shared albums with their links");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(1);

    async fn round(&mut self, sharing: &Sharing) -> Result<Next> {
        let next_expiry_ms = sharing.view().next_expiry_ms()?;
        let left_ms = next_expiry_ms.map(|end| end.saturating_sub(now_ms()));
        // Any edit from after the end of a link or token ends it for good, whatever a clock says later.
        if left_ms.is_some_and(|ms| ms <= 0) && sharing.may_record() {
            send(
                sharing,
                vec![LibraryEdit::Nothing.encode_on(edit_context())],
            )
            .await?;
        }
        // Listing the changes does the same for the links through a PC.
        lists::follow_searches_of(sharing, |list| list.is_in_cloud).await?;
        unshared::list(sharing, None).await?;
        let pause = |ms: i64| {
            if ms > 0 {
                ms.min(LOOK_AGAIN_MS)
            } else {
                LOOK_AGAIN_MS
            }
        };
        Ok(left_ms.map_or(Next::Change, |ms| {
            Next::Within(Duration::from_millis(pause(ms).unsigned_abs()))
        }))
    }
}
