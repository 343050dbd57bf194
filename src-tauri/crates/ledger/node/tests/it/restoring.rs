//! A restored ledger: its last block, and its first writes.

use std::collections::HashMap;
use std::convert::Infallible;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use bytes::Bytes;
use kinfolio_chain::InvitationId;
use kinfolio_node::{
    Answer, Change, EditState, NewEpoch, Node, Registers, RestorePermission, Restoring, Voted,
    new_bucket, recovery_key,
};

use crate::household::Household;
use crate::simulation::{simulate, until};

/// Registers in memory, with a complete ledger.
#[derive(Clone, Debug, Default)]
struct Votes(Arc<Mutex<HashMap<String, (Bytes, u64)>>>);

impl Registers for Votes {
    type Version = u64;
    type Error = Infallible;

    async fn read(&self, name: &str) -> Result<Option<(Bytes, u64)>, Infallible> {
        Ok(self.0.lock().unwrap().get(name).cloned())
    }

    async fn swap(
        &self,
        name: &str,
        bytes: Bytes,
        expected: Option<u64>,
    ) -> Result<Option<u64>, Infallible> {
        let mut all = self.0.lock().unwrap();
        let found = all.get(name).map(|(_, version)| *version);
        if found != expected {
            return Ok(None);
        }
        let version = found.unwrap_or(0) + 1;
        all.insert(name.to_owned(), (bytes, version));
        Ok(Some(version))
    }

    async fn keep(&self, _height: u64) -> Result<(), Infallible> {
        Ok(())
    }

    async fn end(&self) -> Result<u64, Infallible> {
        Ok(0)
    }
}

#[test]
fn a_block_held_only_in_the_bucket_vote_is_restored() {
    simulate(async {
        let household = Household::found(1);
        let node = household.node(0);
        let votes = Votes::default();
        let member = Box::new(new_bucket("bucket"));
        let id = member.id;
        let invitation = InvitationId([7; 16]);
        let voting = household.node(0);
        let registers = votes.clone();
        tokio::spawn(async move { voting.vote_for(id, registers).await });
        let join = Change::Join { member, invitation };
        node.change_members(join).await.unwrap();
        until("the backup is part of the quorum", || {
            node.status().members.len() >= 2 && node.status().quorum
        })
        .await;
        let receipt = node.submit(vec![Bytes::from_static(b"last")]).await;
        assert_eq!(receipt.unwrap().state, EditState::Committed);

        let folder = tempfile::tempdir().unwrap();
        let key = recovery_key(&household.roots[0]).unwrap();
        let mut restoring = Restoring::begin(&folder.path().join("new"), key).unwrap();
        let tip = node.tip().height;
        for block in node.blocks(0, usize::try_from(tip).unwrap()).unwrap() {
            restoring.take(&Arc::new(block)).unwrap();
        }
        assert_eq!(restoring.next(), tip);
        let vote = restoring.last_vote().expect("the bucket votes");
        let (register, _) = votes.read(&vote.name).await.unwrap().expect("it has voted");
        assert_eq!(
            restoring.take_voted(&vote, register).unwrap(),
            Voted::Decided
        );
        assert_eq!(restoring.next(), tip + 1);
    });
}

/// Permits every epoch, and counts the requests.
#[derive(Default)]
struct Counted(AtomicUsize);

impl RestorePermission for Counted {
    fn ask(&self, _: NewEpoch) -> Answer<'_> {
        self.0.fetch_add(1, Ordering::Relaxed);
        Box::pin(async {
            tokio::task::yield_now().await;
            Ok(())
        })
    }
}

#[test]
fn concurrent_first_writes_after_a_restore_ask_for_permission_once() {
    simulate(async {
        let household = Household::found(1);
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().join("new");
        let mut restoring =
            Restoring::begin(&root, recovery_key(&household.roots[0]).unwrap()).unwrap();
        for block in household.node(0).blocks(0, 1).unwrap() {
            restoring.take(&Arc::new(block)).unwrap();
        }
        restoring.finish("New").unwrap();
        let node = Node::open(&root).unwrap();
        let permission = Arc::new(Counted::default());
        node.set_restore_permission(permission.clone());

        let write = || node.submit(vec![Bytes::from_static(b"first")]);
        tokio::try_join!(write(), write(), write()).unwrap();
        assert_eq!(permission.0.load(Ordering::Relaxed), 1);
    });
}
