//! Decides when to bid. Only speed depends on it: a bid at any moment is safe.
//!
//! Edits are gossiped before a bid. So the device with the highest ballot, or the owner of round 0
//! of the next height, has them, too. All others wait for it. The later a device is in the order of
//! the height, the longer it waits. If the expected proposer is away, the next one takes its place
//! immediately. A device that was outbid waits for a random time.

use std::collections::BTreeMap;

use crate::ballot::{Proposer, Types};
use crate::message::Micros;

/// The timeout before anything was measured.
const PATIENCE_FIRST: Micros = 60_000;

/// Limits of the timeout. The lower one prevents that a busy machine looks like an offline device.
/// The upper one prevents that slow rounds make an offline device look busy.
const TIMEOUT_MIN: Micros = 20_000;
const TIMEOUT_MAX: Micros = 1_000_000;

/// The maximum random wait of a device that is outbid repeatedly. A ballot in which a bucket votes
/// takes a second or more. A device that waits less would come back before the other ballot has
/// made any progress.
const BACKOFF_MAX: Micros = 8_000_000;

/// On a slow network, a large block takes longer than that. A device whose own ballot was slow therefore gives the
/// winner three times as long, up to this limit.
const SLOW_BACKOFF_MAX: Micros = 300_000_000;

/// How many usual rounds to wait for a silent favourite.
const ROUNDS: Micros = 8;

/// The timing of one device at the open height.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Pace<T: Types> {
    /// The devices within reach and their incarnations.
    present: BTreeMap<T::Device, T::Incarnation>,
    /// The order in which voters step in at this height.
    order: Vec<T::Device>,
    /// Since when there has been a reason to bid, or another device has been seen bidding.
    since: Option<Micros>,
    /// Since when this device's edits have waited for this height.
    waiting_since: Option<Micros>,
    /// After it was outbid, this device does not bid before this time.
    not_before: Micros,
    /// Since when its ballot has run with the same devices within reach.
    bidding_since: Option<Micros>,
    /// After a slow ballot, it waits until then for a favourite that is within reach.
    patient_until: Micros,
    /// How often in a row this device was outbid.
    outbid: u32,
    /// When the message of this device's ballot was last sent, and how often.
    asked: Option<(Micros, u32)>,
    /// The usual time from the first waiting edit to the decision.
    round_usual: Option<Micros>,
    chance: u64,
}

impl<T: Types> Pace<T> {
    /// A pace whose random waits are derived from `seed`.
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            present: BTreeMap::new(),
            order: Vec::new(),
            since: None,
            waiting_since: None,
            not_before: 0,
            bidding_since: None,
            patient_until: 0,
            outbid: 0,
            asked: None,
            round_usual: None,
            chance: seed | 1,
        }
    }

    pub(crate) fn present(&mut self, who: Proposer<T>) {
        if self.present.insert(who.device, who.incarnation).is_none() {
            self.bidding_since = None;
        }
    }

    pub(crate) fn away(&mut self, device: T::Device) {
        self.present.remove(&device);
        self.patient_until = 0;
    }

    pub(crate) fn is_present(&self, device: T::Device) -> bool {
        self.present.contains_key(&device)
    }

    /// A height opened. Everything about the height below is obsolete.
    pub(crate) fn begin(&mut self, now: Micros, order: Vec<T::Device>) {
        if let Some(waiting_since) = self.waiting_since.take() {
            // Time that was spent waiting for a quorum does not show how long a round takes.
            let took = now.saturating_sub(waiting_since).min(TIMEOUT_MAX);
            self.round_usual = Some(
                self.round_usual
                    .map_or(took, |usual| (usual * 7 + took) / 8),
            );
        }
        self.order = order;
        self.since = None;
        self.not_before = 0;
        (self.bidding_since, self.patient_until) = (None, 0);
        self.outbid = 0;
        self.asked = None;
    }

    /// There is a reason to bid.
    pub(crate) fn want_to_bid(&mut self, now: Micros) {
        self.since.get_or_insert(now);
        self.waiting_since.get_or_insert(now);
    }

    /// Another device was seen bidding, so the timeout starts again.
    pub(crate) fn heard(&mut self, now: Micros) {
        self.since = Some(now);
    }

    /// This device started a ballot.
    pub(crate) fn bid(&mut self, now: Micros) {
        self.asked = Some((now, 0));
        self.bidding_since = Some(now);
    }

    /// The message of this device's ballot was sent again.
    pub(crate) fn resent(&mut self, now: Micros) {
        let times = self.asked.map_or(0, |(_, times)| times);
        self.asked = Some((now, times + 1));
    }

    /// This device's ballot met a higher one.
    pub(crate) fn outbid(&mut self, now: Micros) {
        self.outbid += 1;
        self.asked = None;
        let most = (self.timeout() << self.outbid.min(9)).min(BACKOFF_MAX);
        self.not_before = now + self.draw(most);
        let lasted = self
            .bidding_since
            .take()
            .map_or(0, |since| now.saturating_sub(since));
        if lasted > 2 * TIMEOUT_MAX {
            self.patient_until = now + (3 * lasted).min(SLOW_BACKOFF_MAX);
        }
        self.since = Some(now);
    }

    /// This device's ballot ended without being outbid.
    pub(crate) fn rest(&mut self) {
        self.asked = None;
    }

    /// When `me` may bid, if `favourite` is the expected proposer.
    pub(crate) fn due(&self, me: Proposer<T>, favourite: Option<Proposer<T>>) -> Option<Micros> {
        let since = self.since?;
        if favourite == Some(me) {
            return Some(since.max(self.not_before));
        }
        let is_here = |one: &Proposer<T>| {
            self.present.get(&one.device) == Some(&one.incarnation) && one.device != me.device
        };
        let waited_for = favourite.filter(is_here);
        let before_me = self.order.iter().take_while(|&&one| one != me.device);
        let before_me = before_me
            .filter(|one| self.is_present(**one))
            .filter(|one| waited_for.is_none_or(|favourite| favourite.device != **one));
        let rank = before_me.count() as Micros + Micros::from(waited_for.is_some());
        let not_before = self
            .not_before
            .max(waited_for.map_or(0, |_| self.patient_until));
        Some((since + rank * self.timeout()).max(not_before))
    }

    /// When to send the message of this device's ballot again.
    pub(crate) fn resend_at(&self) -> Option<Micros> {
        let (last, times) = self.asked?;
        let wait = (2 * self.timeout()).saturating_mul(1 << times.min(5));
        Some(last + wait.min(4 * TIMEOUT_MAX))
    }

    fn timeout(&self) -> Micros {
        let usual = self.round_usual.map(|usual| usual * ROUNDS);
        usual.map_or(PATIENCE_FIRST, |usual| {
            usual.clamp(TIMEOUT_MIN, TIMEOUT_MAX)
        })
    }

    /// A pseudo-random number below `most`, derived from the seed (xorshift64*, Vigna 2016).
    fn draw(&mut self, most: Micros) -> Micros {
        self.chance ^= self.chance >> 12;
        self.chance ^= self.chance << 25;
        self.chance ^= self.chance >> 27;
        (self.chance.wrapping_mul(0x2545_F491_4F6C_DD1D) >> 16) % most.max(1)
    }
}
