//! Copies findings between devices, and lets them agree on who analyses which photo.
//!
//! A device asks each other one for the rest of its file. The request has a number that changes when the asking device
//! has news, so the other one asks back, and nobody polls. The answer also has the device's plan: the devices that it
//! believes to have models. A device works only while all in its plan have the same, and changes its plan only after
//! it has stored what it did under the last one. So no photo is analysed twice, unless a device stays away with
//! findings that nobody has copied.
//!
//! Two devices that cannot reach each other may analyse the same photo. The earlier result then counts on both.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use futures_util::{StreamExt, stream};
use kinfolio_catalog::View;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::{Cursor, StateFile};
use kinfolio_core::household::peers::{FileKind, read_whole};
use kinfolio_environment::random;
use kinfolio_node::{DeviceId, FileRefused, OpenedFile, Role};
use kinfolio_vision::{Job, ModelId};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::{Recognizer, State, store};

/// Bytes of findings in one answer.
const PIECE_BYTES: u64 = 4 << 20;
const TIMEOUT: Duration = Duration::from_secs(20);
/// How long the others wait for a device that has left or disagrees, before they work without it.
const PATIENCE: Duration = Duration::from_secs(20);

/// What a device can do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Offer {
    pub(crate) models: BTreeMap<Job, ModelId>,
    pub(crate) is_paused: bool,
}

impl Offer {
    /// Whether the device takes a share of this work at the moment.
    pub(crate) fn can_do(&self, job: Job, model: ModelId) -> bool {
        !self.is_paused && self.models.get(&job) == Some(&model)
    }
}

/// The offers of the devices that have any model.
pub(crate) type Plan = BTreeMap<[u8; 16], Offer>;

#[derive(Serialize, Deserialize)]
struct Answer {
    plan: Plan,
    start: Cursor,
    frames: Vec<u8>,
    has_more: bool,
}

/// What this device tells the others, and hears from them.
#[derive(Default)]
pub(crate) struct Served {
    /// `None` until it has looked at its models and switches.
    pub(crate) plan: Option<Plan>,
    /// The latest number of each device that has asked.
    heard: BTreeMap<Vec<u8>, Vec<u8>>,
}

/// Answers a request. Its id has the generation of the cursor, the asking device, and that device's number.
pub async fn serve(
    state: Arc<State>,
    id: [u8; 32],
    offset: u64,
) -> Result<OpenedFile, FileRefused> {
    let answer = move || {
        let generation = id[..8].try_into().unwrap_or_default();
        let device = &id[8..24];
        let number = &id[24..];
        let mut served = state.served.lock();
        if served
            .heard
            .insert(device.to_vec(), number.to_vec())
            .as_deref()
            != Some(number)
        {
            state.news.send_replace(());
        }
        // The plan is read first, so the findings have all that was done before it.
        let plan = served.plan.clone().ok_or(FileRefused::NotHere)?;
        drop(served);
        let read = state
            .store
            .after(Cursor { generation, offset }, PIECE_BYTES);
        let (start, frames, has_more) =
            read.map_err(|error| FileRefused::Unreadable(error.to_string()))?;
        Ok(postcard::to_stdvec(&Answer {
            plan,
            start,
            frames,
            has_more,
        })
        .unwrap_or_default())
    };
    let bytes = tokio::task::spawn_blocking(answer)
        .await
        .map_err(|_| FileRefused::NotHere)??;
    Ok(OpenedFile {
        size: bytes.len() as u64,
        pieces: stream::iter([Ok(bytes.into())]).boxed(),
    })
}

/// How far the files of the others were copied, while these jobs were on.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Cursors(Vec<Job>, BTreeMap<[u8; 16], Cursor>);

enum Peer {
    /// Its plan, with this device's number and its own at that time.
    Answered(Plan, (u64, Option<Vec<u8>>)),
    Away(Instant),
}

/// What this device knows of the others.
pub(crate) struct Peers {
    peers: BTreeMap<DeviceId, Peer>,
    number: u64,
    cursors: Option<Cursors>,
    disagree_since: Option<Instant>,
}

impl Default for Peers {
    fn default() -> Self {
        Self {
            peers: BTreeMap::new(),
            number: u64::from_be_bytes(random()),
            cursors: None,
            disagree_since: None,
        }
    }
}

impl Peers {
    /// Makes the others ask this device after the next [`Peers::copy`].
    pub(crate) fn announce(&mut self) {
        self.number = self.number.wrapping_add(1);
    }

    /// Asks the devices that have news or lack ours. Returns whether all that can be reached have answered.
    pub(crate) async fn copy(&mut self, recognizer: &Recognizer, jobs: &[Job]) -> Result<bool> {
        let state = &recognizer.state;
        let status = recognizer.node().status();
        let path = state.store.path("cursors");
        let saved = match self.cursors.clone() {
            // The store deletes the file when it has lost records.
            Some(cursors) if path.exists() => cursors,
            _ => StateFile::binary(path.clone())
                .read_cache()
                .unwrap_or_default(),
        };
        let mut cursors = saved.clone();
        if cursors.0 != jobs {
            cursors = Cursors(jobs.to_vec(), BTreeMap::new());
        }
        let is_peer = |one: &&kinfolio_node::MemberStatus| {
            one.id != status.device.id && one.role != Role::Bucket && !one.first_release
        };
        let members: Vec<_> = status.members.iter().filter(is_peer).collect();
        self.peers
            .retain(|device, _| members.iter().any(|member| member.id == *device));
        let mut is_complete = true;
        for member in members {
            let numbers = (
                self.number,
                state.served.lock().heard.get(&member.id.0[..]).cloned(),
            );
            let plan = match self.peers.get(&member.id) {
                _ if !member.reachable => None,
                Some(Peer::Answered(_, known)) if *known == numbers => continue,
                _ => {
                    self.copy_from(
                        recognizer,
                        member.id,
                        cursors.1.entry(member.id.0).or_default(),
                    )
                    .await?
                }
            };
            is_complete &= plan.is_some() || !member.reachable;
            let peer = match (plan, self.peers.get(&member.id)) {
                (Some(plan), _) => Peer::Answered(plan, numbers),
                (None, Some(Peer::Away(_))) => continue,
                (None, _) => Peer::Away(Instant::now()),
            };
            self.peers.insert(member.id, peer);
        }
        if cursors != saved {
            // Without the file everything is copied once more. Its folder exists as soon as there are findings.
            if path.parent().is_some_and(Path::exists) {
                StateFile::binary(path).write_cache(&cursors);
            }
        }
        self.cursors = Some(cursors);
        Ok(is_complete)
    }

    /// Copies the new findings of a device. Returns its plan; `None` if it does not answer.
    async fn copy_from(
        &self,
        recognizer: &Recognizer,
        device: DeviceId,
        cursor: &mut Cursor,
    ) -> Result<Option<Plan>> {
        loop {
            let Some(answer) = self.ask(recognizer, device, *cursor).await else {
                return Ok(None);
            };
            let Answer {
                plan,
                start,
                frames,
                has_more,
            } = answer;
            if frames.is_empty() {
                return Ok(Some(plan));
            }
            let here = recognizer.clone();
            let used = recognizer
                .read(move |view| keep(&here, view, &frames))
                .await?;
            if used == 0 {
                // Its file has changed under the same generation, as after a restore of its disk.
                *cursor = Cursor::default();
                return Ok(None);
            }
            *cursor = Cursor {
                offset: start.offset + used as u64,
                ..start
            };
            if !has_more {
                return Ok(Some(plan));
            }
        }
    }

    async fn ask(
        &self,
        recognizer: &Recognizer,
        device: DeviceId,
        cursor: Cursor,
    ) -> Option<Answer> {
        let id = [
            &cursor.generation[..],
            &recognizer.device().0,
            &self.number.to_be_bytes(),
        ]
        .concat();
        let file = FileKind::Findings.file(id.try_into().ok()?);
        let opening = recognizer.node().fetch(device, file, cursor.offset);
        let opened = tokio::time::timeout(TIMEOUT, opening).await.ok()?.ok()?;
        postcard::from_bytes(&read_whole(opened, 2 * PIECE_BYTES).await?).ok()
    }

    /// The offers of the others.
    pub(crate) fn offers(&self) -> Plan {
        let offers = self.peers.iter().filter_map(|(device, peer)| match peer {
            Peer::Answered(plan, _) => Some((device.0, plan.get(&device.0)?.clone())),
            Peer::Away(_) => None,
        });
        offers.collect()
    }

    /// How long to wait at most before working by this plan; zero if all have agreed.
    pub(crate) fn wait_for(&mut self, plan: &Plan) -> Duration {
        let disagrees = |(device, peer): (&DeviceId, &Peer)| match peer {
            Peer::Answered(other, _) => plan.contains_key(&device.0) && other != plan,
            Peer::Away(_) => false,
        };
        let since = self.disagree_since.unwrap_or_else(Instant::now);
        self.disagree_since = self.peers.iter().any(disagrees).then_some(since);
        let away = self.peers.values().filter_map(|peer| match peer {
            Peer::Away(since) => Some(*since),
            Peer::Answered(..) => None,
        });
        let latest = away.chain(self.disagree_since).max();
        latest.map_or(Duration::ZERO, |since| {
            PATIENCE.saturating_sub(since.elapsed())
        })
    }
}

/// Stores the records of another device, except those of purged photos. Returns how many bytes they had.
fn keep(recognizer: &Recognizer, view: &View, frames: &[u8]) -> Result<usize> {
    let (records, used) = store::decode(frames);
    let mut kept = Vec::new();
    for record in records {
        if view.contains_unpurged(&record.photo)? || !view.contains(&record.photo)? {
            kept.push(record);
        }
    }
    recognizer.state.store.add(kept)?;
    Ok(used)
}
