//! The progress of building the catalogue or the search index from the ledger. Both are built again after an update
//! that changes their format, which takes minutes in a very large library.

use tokio::sync::watch;

use crate::Core;
use crate::error::Result;

/// How far the work is: in blocks for the catalogue, in bytes for a move of the library, otherwise in photos.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// How many are done.
    pub done: u64,
    /// How many there are to do.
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

/// Takes the reports. It gets none if there is little to do.
pub type Reporter = watch::Sender<Option<Rebuilding>>;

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
