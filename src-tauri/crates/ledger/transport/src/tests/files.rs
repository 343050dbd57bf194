//! Files: who gets them, from which byte on, and on which thread.

use std::io;
use std::sync::{Arc, Mutex};
use std::thread::ThreadId;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::stream::BoxStream;
use futures_util::{FutureExt, StreamExt, TryStreamExt, stream};

use super::{Listening, every_message, id, identity, received, up};
use crate::{
    Dialer, FetchError, FileClient, FileConnections, FileOptions, FileRef, FileRefused, Files,
    INSPECTED_MAX, Inspected, LinkEvent, LinkSender, MemberState, OpenedFile, Priority, Traffic,
};

/// The kinds of files in these tests.
const WHOLE: u32 = 1;
const TORN: u32 = 2;
const UNREADABLE: u32 = 3;
const ENDLESS: u32 = 4;

const SIZE: usize = 3_000_000;

const STORED: FileRef = FileRef {
    kind: WHOLE,
    id: [5; 32],
};

/// Has one file. Its second kind fails in the middle.
#[derive(Debug, Default)]
struct Shelf {
    asked_on: Mutex<Option<ThreadId>>,
}

fn content() -> Bytes {
    (0..SIZE).map(|n| (n % 251) as u8).collect()
}

impl Files for Shelf {
    fn open(
        &self,
        file: FileRef,
        offset: u64,
    ) -> BoxFuture<'static, Result<OpenedFile, FileRefused>> {
        *self.asked_on.lock().unwrap() = Some(std::thread::current().id());
        async move {
            if file.id != STORED.id {
                return Err(FileRefused::NotHere);
            }
            let from = usize::try_from(offset).unwrap().min(SIZE);
            let content = content().slice(from..);
            let whole = content.chunks(64 << 10).map(Bytes::copy_from_slice).map(Ok);
            let whole: Vec<_> = whole.collect();
            let pieces = match file.kind {
                WHOLE => stream::iter(whole).boxed(),
                ENDLESS => stream::repeat(content).map(Ok).boxed(),
                TORN => {
                    let torn = Err(io::Error::other("the disk has a scratch"));
                    stream::iter(whole.into_iter().take(3))
                        .chain(stream::iter([torn]))
                        .boxed()
                }
                _ => {
                    return Err(FileRefused::Unreadable("a scratch".to_owned()));
                }
            };
            let size = SIZE as u64;
            Ok(OpenedFile { size, pieces })
        }
        .boxed()
    }

    fn inspect(&self, ids: Vec<[u8; 32]>) -> BoxStream<'static, Inspected> {
        let look = |id| Inspected {
            id,
            whole: id == STORED.id,
        };
        stream::iter(ids.into_iter().map(look)).boxed()
    }
}

async fn all(opened: OpenedFile) -> io::Result<Vec<u8>> {
    let gather = |mut all: Vec<u8>, piece: Bytes| async move {
        all.extend_from_slice(&piece);
        Ok(all)
    };
    opened.pieces.try_fold(Vec::new(), gather).await
}

#[tokio::test]
async fn only_members_can_fetch_files_and_from_any_offset() {
    let elsewhere = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(1)
        .enable_all()
        .build()
        .unwrap();
    let shelf = Arc::new(Shelf::default());
    let options = FileOptions {
        files: shelf.clone(),
        runtime: elsewhere.handle().clone(),
    };
    let files = FileConnections::new(
        identity(1),
        Arc::new(|_| MemberState::Member),
        options,
        Traffic::default(),
    );
    let a = Listening::with_files(1, &[1, 2], files).await;
    let member = identity(2);
    let stranger = identity(3);
    let at = [a.addr.into()];
    let client = FileClient::connect(&member, id(1), &at).await.unwrap();
    for offset in [0, 1, 2_999_999, 3_000_000] {
        let opened = client.fetch(STORED, offset).await.unwrap();
        assert_eq!(opened.size, SIZE as u64);
        let offset = usize::try_from(offset).unwrap();
        assert!(
            all(opened).await.unwrap() == content()[offset..],
            "{offset}"
        );
    }
    let asked_on = shelf.asked_on.lock().unwrap().take();
    assert_ne!(
        asked_on,
        Some(std::thread::current().id()),
        "files pass through the thread that accepts"
    );

    let unknown = FileRef {
        id: [6; 32],
        ..STORED
    };
    let missing = client.fetch(unknown, 0).await.unwrap_err();
    assert!(matches!(missing, FetchError::NotThere), "{missing}");
    let of = |kind| FileRef { kind, ..STORED };
    let torn = client.fetch(of(TORN), 0).await.unwrap();
    let error = all(torn).await.unwrap_err().to_string();
    assert!(error.contains("scratch"), "{error}");
    let error = client.fetch(of(UNREADABLE), 0).await;
    assert!(matches!(error, Err(FetchError::Broken(why)) if why.contains("scratch")));

    let asked = vec![STORED.id; INSPECTED_MAX - 1];
    let asked = [asked, vec![unknown.id]].concat();
    let found = client.inspect(&asked).await.unwrap();
    let found: Vec<_> = found.try_collect().await.unwrap();
    let whole: Vec<_> = found.iter().map(|one| (one.id, one.whole)).collect();
    let expect = asked.iter().map(|&id| (id, id == STORED.id));
    assert_eq!(whole, expect.collect::<Vec<_>>());
    let many = client.inspect(&[STORED.id; INSPECTED_MAX + 1]).await;
    assert!(matches!(many, Err(FetchError::Broken(why)) if why.contains("too many")));

    let stranger = FileClient::connect(&stranger, id(1), &at).await.unwrap();
    let refused = stranger.fetch(STORED, 0).await;
    assert!(matches!(refused, Err(FetchError::Broken(why)) if why.contains("not a member")));
    let refused = stranger.inspect(&[STORED.id]).await;
    assert!(matches!(refused, Err(FetchError::Broken(why)) if why.contains("not a member")));
    let other = FileClient::connect(&member, id(9), &at).await;
    assert!(matches!(other, Err(FetchError::Unreachable(_))));
    a.stop().await;
    elsewhere.shutdown_background();
}

/// Device 2 has the files and does not listen. It has dialled device 1, which wants them.
struct OneWay {
    caller: Arc<FileConnections>,
    callee: Arc<FileConnections>,
    /// What the callee thinks of the caller.
    standing: Arc<Mutex<MemberState>>,
    links: [LinkSender; 2],
    listening: Listening,
    callee_events: tokio::sync::mpsc::Receiver<LinkEvent>,
    _dialer: Dialer,
}

impl OneWay {
    async fn new() -> Self {
        let standing = Arc::new(Mutex::new(MemberState::Member));
        let [caller, callee] = [1, 2].map(|seed| {
            let standing = standing.clone();
            let members = move |_| {
                if seed == 2 {
                    *standing.lock().unwrap()
                } else {
                    MemberState::Member
                }
            };
            let options = FileOptions {
                files: Arc::new(Shelf::default()),
                runtime: tokio::runtime::Handle::current(),
            };
            FileConnections::new(
                identity(seed),
                Arc::new(members),
                options,
                Traffic::default(),
            )
        });
        let mut listening = Listening::with_files(1, &[1, 2], caller.clone()).await;
        let (heard, mut callee_events) = tokio::sync::mpsc::channel(8);
        let dialer = Dialer::spawn(identity(2), id(1), vec![listening.addr.into()], heard);
        let links = [
            up(&mut listening.events).await,
            up(&mut callee_events).await,
        ];
        caller.add_link(&links[0]);
        callee.add_link(&links[1]);
        // The first messages show that both can dial back.
        let hello = every_message().remove(0);
        for (link, events) in links
            .iter()
            .zip([&mut callee_events, &mut listening.events])
        {
            link.send(&hello).unwrap();
            received(events).await;
        }
        Self {
            caller,
            callee,
            standing,
            links,
            listening,
            callee_events,
            _dialer: dialer,
        }
    }

    async fn fetch(&self, kind: u32, priority: Priority) -> Result<OpenedFile, FetchError> {
        self.caller
            .fetch(id(2), FileRef { kind, ..STORED }, 0, priority)
            .await
    }
}

#[tokio::test]
async fn every_call_between_members_works_if_only_the_callee_can_dial() {
    let mut pair = OneWay::new().await;
    // Like a firewall, this address never answers.
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    pair.caller
        .set_addresses(id(2), vec![silent.local_addr().unwrap().into()]);
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../../proto/kinfolio/v1");
    let files = std::fs::read_dir(folder).unwrap();
    let text: String = files
        .map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap())
        .collect();
    let calls: Vec<_> = text
        .lines()
        .filter_map(|line| line.trim().strip_prefix("rpc ")?.split('(').next())
        .collect();
    assert!(calls.contains(&"Fetch"));
    for call in calls {
        match call {
            "Link" => {
                for message in every_message() {
                    for link in &pair.links {
                        link.send(&message).unwrap();
                    }
                    assert_eq!(received(&mut pair.callee_events).await, message);
                    assert_eq!(received(&mut pair.listening.events).await, message);
                }
            }
            "Fetch" => {
                let both = tokio::join!(
                    pair.fetch(WHOLE, Priority::Urgent),
                    pair.fetch(WHOLE, Priority::Background)
                );
                for opened in <[_; 2]>::from(both) {
                    assert!(all(opened.unwrap()).await.unwrap() == content());
                }
            }
            "Inspect" => {
                let mut answers = pair.caller.inspect(id(2), &[STORED.id]).await.unwrap();
                assert!(answers.next().await.unwrap().unwrap().whole);
            }
            // New devices and programs are not members.
            "Join" | "Look" | "Meet" | "Append" => {}
            other => panic!("add the call {other} to this test"),
        }
    }
}

#[tokio::test]
async fn a_removed_device_gets_nothing_more_over_a_connection_that_it_holds() {
    let pair = OneWay::new().await;
    let begun = pair.fetch(ENDLESS, Priority::Urgent).await.unwrap();
    *pair.standing.lock().unwrap() = MemberState::Removed;
    assert!(
        all(begun)
            .await
            .unwrap_err()
            .to_string()
            .contains("removed")
    );
    assert!(pair.fetch(WHOLE, Priority::Urgent).await.is_err());
    assert!(pair.caller.inspect(id(2), &[STORED.id]).await.is_err());
}

#[tokio::test]
async fn a_pause_ends_transfers_in_the_background_and_no_others() {
    let pair = OneWay::new().await;
    let begun = pair.fetch(ENDLESS, Priority::Background).await.unwrap();
    pair.callee.traffic.change(|state| state.paused = true);
    assert!(all(begun).await.unwrap_err().to_string().contains("paused"));
    assert!(matches!(
        pair.fetch(WHOLE, Priority::Background).await,
        Err(FetchError::Paused)
    ));
    let urgent = pair.fetch(WHOLE, Priority::Urgent).await.unwrap();
    assert!(all(urgent).await.unwrap() == content());
}
