//! Builds the catalogue and the search index from the ledger while a library opens, and reports the progress. Both are
//! built again after an update that changes their format, which takes a minute in a very large library.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, sync_channel};
use std::thread;

use kinfolio_catalog::Catalog;
use kinfolio_environment::threads::inheriting;
use kinfolio_node::Node;
use kinfolio_search::Index;
use tokio::sync::watch;

use crate::Core;
use crate::error::Result;
use crate::folder::layout::Layout;
use crate::projection::replay::{self, Replayed};

/// How far the work is: in blocks for the catalogue, in bytes for a move of the library, otherwise in photos.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// How many units are done.
    pub done: u64,
    /// How many units there are in all.
    pub of: u64,
}

/// What is being built.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rebuilding {
    /// The catalogue. The library opens only afterwards.
    Catalog(Progress),
    /// The search index. Only searches wait for it.
    Index(Progress),
}

/// Receives the progress while a library opens. It gets no report if there is little to do.
pub type Reporter = watch::Sender<Option<Rebuilding>>;

/// Opens the index, and empties it if it was built from another history of the ledger. If the ledger lacks the block
/// that the index names, as during a repair, the index is kept.
pub(crate) fn open_index(layout: &Layout, node: &Node) -> Result<Index> {
    let index = Index::open(&layout.index())?;
    if let Some(origin) = index.origin()
        && let Ok(Some(block)) = node.block(origin.height)
        && !origin.is(block.hash())
    {
        tracing::warn!(
            "rebuilding the search index, because it is from another copy of the library"
        );
        index.begin_again()?;
    }
    Ok(index)
}

/// Brings the catalogue to the chain's tip.
///
/// If that takes several transactions, the index is opened and follows on another thread meanwhile. It is then
/// returned, and may still be behind the catalogue.
pub(crate) fn catch_up(
    layout: &Layout,
    node: &Node,
    catalog: &Catalog,
    reporter: &Reporter,
) -> Result<Option<Index>> {
    let has_ended = &AtomicBool::new(false);
    thread::scope(|scope| {
        let mut follower = None;
        let goal = kinfolio_node::joined_at(layout.root());
        let replayed = replay::catch_up(node, catalog, goal, |replayed| {
            let of = node.tip().height;
            match replayed {
                Replayed::UpTo(done) if done < of => {
                    reporter.send_replace(Some(Rebuilding::Catalog(Progress { done, of })));
                }
                Replayed::Committed if catalog.height() < Some(of) => {
                    let (commits, _) = follower.get_or_insert_with(|| {
                        let (commits, news) = sync_channel(1);
                        let follow = move || follow_early(layout, node, catalog, &news, has_ended);
                        (commits, scope.spawn(inheriting(follow)))
                    });
                    // The send fails if the thread has not yet seen an earlier commit, or has stopped. Neither matters.
                    let _ = commits.try_send(());
                }
                _ => {}
            }
            Ok(())
        });
        has_ended.store(true, Ordering::Relaxed);
        let index = follower.and_then(|(commits, thread)| {
            drop(commits);
            thread.join().ok()?
        });
        replayed.map(|_| index)
    })
}

/// Lets the index follow each commit of a long replay, until the replay ends. Errors are ignored, because the index's
/// worker tries again and reports them.
fn follow_early(
    layout: &Layout,
    node: &Node,
    catalog: &Catalog,
    commits: &Receiver<()>,
    has_ended: &AtomicBool,
) -> Option<Index> {
    let index = open_index(layout, node).ok()?;
    let has_ended = || has_ended.load(Ordering::Relaxed);
    while commits.recv().is_ok() && !has_ended() {
        let Ok(view) = catalog.view() else { break };
        // If only the catalogue is rebuilt, the index is ahead of it, and must not be taken for another history.
        if view.height() > index.height() && index.follow_until(&view, &has_ended).is_err() {
            break;
        }
    }
    Some(index)
}

/// The progress of the search index, if it is far behind the catalogue.
pub async fn index_progress(core: &Core) -> Result<Option<Progress>> {
    let here = core.clone();
    let read = core.read(move |view| Ok(here.projection().index.progress(view)?));
    Ok(read.await?.map(|(done, of)| Progress { done, of }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::folder::layout::Layout;
    use crate::lifecycle::founding::{self, Founding};
    use crate::lifecycle::opening::Locked;

    #[tokio::test(flavor = "multi_thread")]
    async fn opening_reports_only_a_long_replay() {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().join("library");
        let names = Founding {
            household: "Test".to_owned(),
            device: "PC".to_owned(),
        };
        founding::found(&root, &names).unwrap();
        let core = Core::open(&root).await.unwrap();
        for n in 0..100 {
            core.node()
                .submit(vec![format!("entry {n}").into()])
                .await
                .unwrap();
        }
        let catalog = core.layout().catalog();
        let of = core.node().tip().height;
        core.projection().wait_until_shown(of).await.unwrap();
        core.close().await;
        drop(core);
        let report = async || {
            let reporter = Reporter::default();
            let stores = Locked::open(Layout::new(&root)).unwrap();
            stores
                .with_ledger(None, None, &reporter)
                .unwrap()
                .node
                .close()
                .await
                .unwrap();
            *reporter.borrow()
        };

        assert_eq!(report().await, None);
        std::fs::remove_dir_all(catalog).unwrap();
        assert_eq!(
            report().await,
            Some(Rebuilding::Catalog(Progress { done: 63, of }))
        );
    }
}
