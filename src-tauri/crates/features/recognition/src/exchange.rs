//! Copies findings between devices, and lets the devices agree on who analyses which photo.
//!
//! **Copying.** Each device asks every other device for the part of its log of findings that it has not copied yet. A
//! request carries the sender's *news number*, which changes whenever the sender has new findings or a new plan. A
//! device that sees a new number asks back, so nobody has to poll.
//!
//! **Sharing the work.** Each answer also has the answering device's [`Plan`]: the devices that it believes to have
//! models. The plan determines each device's share of the photos. If a PC planned for two devices while the server
//! planned for three, their shares would overlap. So a device works only while all devices in its plan have the same
//! plan, or after [`AGREEMENT_TIMEOUT`]. It changes its plan only after it has stored what it did under the last plan.
//!
//! A photo is analysed twice only if devices cannot reach each other or do not agree in time, or if a device stays away
//! with findings that nobody has copied. The earlier result then counts everywhere.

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

/// About how many bytes of findings one answer carries at most.
const PIECE_BYTES: u64 = 4 << 20;
/// How long a device may take to start its answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(20);
/// How long this device waits for a device that has left or has another plan, before it works anyway.
const AGREEMENT_TIMEOUT: Duration = Duration::from_secs(20);

/// What a device contributes: its model for each job, and whether it is pausing.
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

/// The offers of the devices that have any model, by device id.
pub(crate) type Plan = BTreeMap<[u8; 16], Offer>;

/// The reply to a request for findings. It is sent with postcard, so its fields must keep their order.
#[derive(Serialize, Deserialize)]
struct Answer {
    plan: Plan,
    /// Where `frames` begin in the answering device's log. That is the log's start if it did not know the requested
    /// cursor.
    start: Cursor,
    /// Encoded records, as they are in the log.
    frames: Vec<u8>,
    has_more: bool,
}

/// The state that the analysis shares with [`serve`], which answers the other devices.
#[derive(Default)]
pub(crate) struct Served {
    /// This device's plan. It is `None`, and requests are refused, until the device has looked at its models and
    /// switches.
    pub(crate) plan: Option<Plan>,
    /// The latest news number of each device that has sent a request, by device id.
    news_numbers_heard: BTreeMap<Vec<u8>, Vec<u8>>,
}

/// Answers another device's request for findings.
///
/// The request travels as a request for a file. The 32 bytes of `id` are the generation of the cursor (8), the id of
/// the asking device (16) and its news number (8). `offset` is the offset of the cursor.
///
/// The cursor says how far the asking device has copied this device's log. Its generation is a random id that the log
/// gets each time it is rewritten, so that an offset into an earlier log is not used.
pub async fn serve(
    state: Arc<State>,
    id: [u8; 32],
    offset: u64,
) -> Result<OpenedFile, FileRefused> {
    let answer = move || {
        let generation = id[..8].try_into().unwrap_or_default();
        let device = &id[8..24];
        let news_number = &id[24..];
        let mut served = state.served.lock();
        // A new number means that the asking device has news, so wake the analysis, which asks back.
        if served
            .news_numbers_heard
            .insert(device.to_vec(), news_number.to_vec())
            .as_deref()
            != Some(news_number)
        {
            state.news.send_replace(());
        }
        // Read the plan before the findings, so that the findings include all work that was done under earlier plans.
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

/// A list of jobs, and how far each other device's log was copied while exactly these jobs were switched on. The store
/// discards received records of a job that is switched off. So when the jobs change, all logs are copied again from the
/// start, to get the records of a job that is now switched on.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Cursors(Vec<Job>, BTreeMap<[u8; 16], Cursor>);

/// The outcome of the last exchange with another device.
enum Peer {
    /// The device has answered with this plan. The pair has this device's news number and the peer's at that time.
    /// While both are unchanged, there is no need to ask again.
    Answered(Plan, (u64, Option<Vec<u8>>)),
    /// The device has been unreachable, or has not answered, since this time.
    Away(Instant),
}

/// What this device knows of the others.
pub(crate) struct Peers {
    peers: BTreeMap<DeviceId, Peer>,
    /// This device's news number. It starts at random, so that a restart counts as news.
    news_number: u64,
    /// The contents of the file `cursors`. `None` until the first exchange.
    cursors: Option<Cursors>,
    /// Since when a device in this device's plan has had another plan.
    disagree_since: Option<Instant>,
}

impl Default for Peers {
    fn default() -> Self {
        Self {
            peers: BTreeMap::new(),
            news_number: u64::from_be_bytes(random()),
            cursors: None,
            disagree_since: None,
        }
    }
}

impl Peers {
    /// Changes the news number. The next [`Peers::copy`] sends it to the other devices, which then ask back.
    pub(crate) fn announce(&mut self) {
        self.news_number = self.news_number.wrapping_add(1);
    }

    /// Copies the findings and the plan of each device that has news, or has not heard this device's news. Returns
    /// whether all reachable devices have answered.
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
        // The backup has no findings.
        let is_peer = |member: &&kinfolio_node::MemberStatus| {
            member.id != status.device.id && member.role != Role::Bucket
        };
        let members: Vec<_> = status.members.iter().filter(is_peer).collect();
        self.peers
            .retain(|device, _| members.iter().any(|member| member.id == *device));
        let mut have_all_answered = true;
        for member in members {
            let news_numbers = (
                self.news_number,
                state
                    .served
                    .lock()
                    .news_numbers_heard
                    .get(&member.id.0[..])
                    .cloned(),
            );
            let plan = match self.peers.get(&member.id) {
                _ if !member.reachable => None,
                Some(Peer::Answered(_, known)) if *known == news_numbers => continue,
                _ => {
                    self.copy_from(
                        recognizer,
                        member.id,
                        cursors.1.entry(member.id.0).or_default(),
                    )
                    .await?
                }
            };
            have_all_answered &= plan.is_some() || !member.reachable;
            let peer = match (plan, self.peers.get(&member.id)) {
                (Some(plan), _) => Peer::Answered(plan, news_numbers),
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
        Ok(have_all_answered)
    }

    /// Copies the new findings of `device`, and advances `cursor`. Returns the device's plan, or `None` if the device
    /// gave no usable answer.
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
                .read(move |view| store_received(&here, view, &frames))
                .await?;
            if used == 0 {
                // No record starts at the cursor, so the device's log has changed under the same generation, as after a
                // restore of its disk. Start again from the beginning next time.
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

    /// Sends one request, as [`serve`] describes it. Returns `None` after any failure.
    async fn ask(
        &self,
        recognizer: &Recognizer,
        device: DeviceId,
        cursor: Cursor,
    ) -> Option<Answer> {
        let id = [
            &cursor.generation[..],
            &recognizer.device().0,
            &self.news_number.to_be_bytes(),
        ]
        .concat();
        let file = FileKind::Findings.file(id.try_into().ok()?);
        let opening = recognizer.node().fetch(device, file, cursor.offset);
        let opened = tokio::time::timeout(ANSWER_TIMEOUT, opening)
            .await
            .ok()?
            .ok()?;
        postcard::from_bytes(&read_whole(opened, 2 * PIECE_BYTES).await?).ok()
    }

    /// The offer that each answering device has made for itself.
    pub(crate) fn offers(&self) -> Plan {
        let offers = self.peers.iter().filter_map(|(device, peer)| match peer {
            Peer::Answered(plan, _) => Some((device.0, plan.get(&device.0)?.clone())),
            Peer::Away(_) => None,
        });
        offers.collect()
    }

    /// How much longer to wait before working under `plan`. It is zero if all devices agree and none has just left, and
    /// once [`AGREEMENT_TIMEOUT`] has passed.
    pub(crate) fn time_to_wait(&mut self, plan: &Plan) -> Duration {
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
            AGREEMENT_TIMEOUT.saturating_sub(since.elapsed())
        })
    }
}

/// Stores the records in `frames`, which another device has sent, and returns the length of the intact frames. Records
/// of purged photos are dropped. Records of unknown photos are stored, because findings can arrive before the photo
/// does.
fn store_received(recognizer: &Recognizer, view: &View, frames: &[u8]) -> Result<usize> {
    let (records, used) = store::decode(frames);
    let mut accepted = Vec::new();
    for record in records {
        if view.contains_unpurged(&record.photo)? || !view.contains(&record.photo)? {
            accepted.push(record);
        }
    }
    recognizer.state.store.add(accepted)?;
    Ok(used)
}
