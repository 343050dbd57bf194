//! A second runtime for work that reads, hashes or decodes many originals. Its threads have a low priority, and
//! they are not the ones that answer requests. So neither that work nor a slow disk delays a search.

use std::sync::LazyLock;

use kinfolio_common::platform::lower_thread_priority;
use tokio::runtime::{Builder, Handle, Runtime};
use tokio_util::task::AbortOnDropHandle;

use crate::Core;

/// It lives as long as the process, because connections that its tasks have opened are reused by other tasks.
static RUNTIME: LazyLock<Option<Runtime>> = LazyLock::new(|| {
    Builder::new_multi_thread()
        .thread_name("bulk")
        .on_thread_start(lower_thread_priority)
        .enable_all()
        .build()
        .inspect_err(|error| tracing::warn!(%error, "background work runs at the usual priority"))
        .ok()
});

/// Runs `work` there, with all tasks and blocking work that it starts.
pub fn spawn<T: Send + 'static>(
    core: &Core,
    work: impl Future<Output = T> + Send + 'static,
) -> AbortOnDropHandle<T> {
    let runtime = RUNTIME
        .as_ref()
        .map_or_else(Handle::current, |own| own.handle().clone());
    AbortOnDropHandle::new(core.tasks().spawn_on(work, &runtime))
}
