//! Devices that were removed while they were away, and devices that a liar tells so.

use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;
use ed25519_dalek::SigningKey;
use kinfolio_environment::net::TcpListener;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{Change, NetworkOptions, Node, Role, SubmitError};
use kinfolio_transport::{DialError, Identity, LinkEvent, MemberState, RejectReason, Server};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use crate::pairing::{founded, joined, options, write};
use crate::simulation::{in_time, simulate, until, wait_for_release};

#[test]
fn a_device_removed_while_offline_learns_of_its_removal_and_stops_writing() {
    simulate(async {
        let (_root, study) = founded();
        let (_laptop_root, laptop, _) = joined(&study, "Laptop").await;
        let (nas_root, nas, _) = joined(&study, "NAS").await;
        until("it knows both", || nas.status().members.len() == 3).await;
        let device = nas.status().device.id;
        nas.close().await.unwrap();
        let change = Change::Remove { device };
        study.change_members(change).await.unwrap();
        until("both know", || laptop.status().members.len() == 2).await;

        let nas = Node::open_with(nas_root.path(), options()).unwrap();
        assert_eq!(nas.status().standing, VotingStatus::Good);
        until("it is told", || {
            nas.status().standing == VotingStatus::Removed
        })
        .await;
        let error = nas.submit(vec![Bytes::from_static(b"late")]).await;
        let error = error.unwrap_err();
        assert!(
            matches!(&error, SubmitError::Removed { household } if household == "Miller"),
            "{error}"
        );
        nas.close().await.unwrap();
        for options in [Some(options()), None] {
            let opened = match options {
                Some(options) => Node::open_with(nas_root.path(), options),
                None => Node::open(nas_root.path()),
            };
            // Its data stays readable, and nothing else works.
            let nas = opened.unwrap();
            assert_eq!(nas.status().standing, VotingStatus::Removed);
            assert_eq!(nas.status().device.name, "NAS");
            let error = nas.submit(vec![Bytes::from_static(b"late")]).await;
            assert!(matches!(error, Err(SubmitError::Removed { .. })));
            nas.close().await.unwrap();
        }
    });
}

#[test]
fn a_device_removed_while_running_fails_reads_and_writes() {
    simulate(async {
        let (_root, study) = founded();
        let (_laptop_root, laptop, _) = joined(&study, "Laptop").await;
        let (_nas_root, nas, _) = joined(&study, "NAS").await;
        let device = nas.status().device.id;
        let change = Change::Remove { device };
        study.change_members(change).await.unwrap();
        until("it is told", || {
            nas.status().standing == VotingStatus::Removed
        })
        .await;
        let error = nas.submit(vec![Bytes::from_static(b"late")]).await;
        assert!(matches!(error, Err(SubmitError::Removed { .. })));
        let read = nas.wait_until_current().await;
        assert!(matches!(read, Err(SubmitError::Removed { .. })));
        write(&laptop, "without it").await;
    });
}

#[test]
fn a_single_lying_peer_cannot_remove_a_device() {
    simulate(async {
        let (study_root, study) = founded();
        let (_laptop_root, laptop, _) = joined(&study, "Laptop").await;
        let (nas_root, nas, _) = joined(&study, "NAS").await;
        let study_at = study.reachable_at().unwrap()[0].socket().unwrap();
        let study_id = study.status().device.id;
        let laptop_at = vec![laptop.reachable_at().unwrap()[0].socket().unwrap()];
        until("all vote", || {
            [laptop.status(), nas.status()].iter().all(|status| {
                let voters = status
                    .members
                    .iter()
                    .filter(|one| one.reachable && one.role == Role::Voter);
                voters.count() == 3 && status.standing == VotingStatus::Good
            })
        })
        .await;
        nas.close().await.unwrap();
        study.close().await.unwrap();
        wait_for_release(study_at).await;

        let (said, mut hears) = mpsc::channel(64);
        let over = lie(study_root.path(), study_at, said).await;
        let nas = Node::open_with(
            nas_root.path(),
            NetworkOptions {
                peers: vec![
                    (study_id, vec![study_at]),
                    (laptop.status().device.id, laptop_at),
                ],
                ..options()
            },
        )
        .unwrap();
        // The liar repeats the lie.
        let mut told = 0;
        while told < 3 {
            let event = in_time("a device calls the liar", hears.recv()).await;
            if let LinkEvent::Rejected { device, reason, .. } = event.unwrap() {
                assert!(!matches!(
                    reason,
                    RejectReason::Dial(DialError::Removed { .. })
                ));
                let from_nas = device == Some(nas.status().device.id);
                told += usize::from(from_nas && matches!(reason, RejectReason::Removed));
            }
        }
        until("two of three decide", || nas.status().quorum).await;
        write(&nas, "still here").await;
        assert_eq!(nas.status().standing, VotingStatus::Good);
        over.cancel();
    });
}

/// Tells every device, in the name of the device in `root`, that it was removed.
async fn lie(root: &Path, at: SocketAddr, events: mpsc::Sender<LinkEvent>) -> CancellationToken {
    let text = std::fs::read_to_string(root.join("identity/device.key")).unwrap();
    let mut seed = [0; 32];
    hex::decode_to_slice(text.trim(), &mut seed).unwrap();
    let identity = Identity::new(&SigningKey::from_bytes(&seed)).unwrap();
    let server = Server {
        identity: Arc::new(identity),
        members: Arc::new(|_| MemberState::Removed),
        events,
        entries: None,
        files: None,
        pairings: None,
    };
    let listener = TcpListener::bind(at).await;
    let over = CancellationToken::new();
    tokio::spawn(server.serve(listener.unwrap(), over.clone()));
    over
}
