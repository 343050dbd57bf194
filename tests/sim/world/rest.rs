//! The end of a run: faults are healed, everyone writes and reads once more, and then everything
//! must come to rest: all edits in blocks, all devices at one tip, all answers given.

use kinfolio_chain::{EpochId, EpochStart, Height};
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{EditState, Positions};

use super::load::Request;
use super::losses::PERSON_AFTER;
use super::{Due, World, seconds};
use crate::checker::{Places, Violation, line_at, must};
use crate::device::{Device, Fate};
use crate::history::{self, Append, Read, Span};
use crate::plan::{Fault, MILLIS, SECONDS};

/// How often it is looked whether all is at rest.
const LOOK_EVERY: u64 = 50 * MILLIS;

impl World {
    /// Ends all faults.
    pub(super) fn heal(&mut self) {
        self.healed = true;
        self.tell(|| "all faults end".to_owned());
        // One firewall stays.
        self.firewalls = self.firewalls.first().copied().into_iter().collect();
        let ways: Vec<_> = self.blocked.iter().copied().collect();
        self.unblock(&ways);
        for index in 0..self.devices.len() {
            for fault in [Fault::DiskFull, Fault::SlowDisk, Fault::BucketAway] {
                self.end_of(fault, index);
            }
            self.devices[index].disk.fail_syncs(0);
            let life = self.devices[index].life;
            self.resume(index, life);
            self.due(SECONDS, Due::Start { device: index });
        }
        self.due(3 * SECONDS, Due::Members);
        self.due(5 * SECONDS, Due::LookAround);
        if self.plan.losses {
            self.due(PERSON_AFTER, Due::Person);
        }
    }

    /// Whether all is at rest; the first time everyone is asked to write and read once more.
    pub(super) fn look_around(&mut self) -> Result<(), Violation> {
        if !self.household.asked_last && (!self.plan.idles || self.unrest().is_none()) {
            self.household.asked_last = true;
            self.let_in();
            for device in self.running() {
                self.write_at(device, 1, None);
                self.read_at(device, None);
            }
        }
        if self.plan.schedule.is_some() && self.with_fate(Fate::Here).is_empty() {
            self.restore()?;
        }
        let mut unrest = self.unrest();
        if unrest.is_none() && self.plan.schedule.is_some() && self.clear_up()? {
            unrest = Some("a device that is gone has left something to do".to_owned());
        }
        if unrest.is_none() && self.plan.bucket.is_some() && !self.household.parted_last {
            self.part_all();
            return Ok(());
        }
        self.due(LOOK_EVERY, Due::LookAround);
        match unrest {
            None => {
                self.at_rest = true;
                Ok(())
            }
            Some(why) => {
                let since = self.now.saturating_sub(self.plan.faults_until);
                must(since < self.plan.rest_within, || {
                    format!("no rest {} after all faults ended: {why}", seconds(since))
                })
            }
        }
    }

    /// Why it is not at rest yet.
    fn unrest(&self) -> Option<String> {
        let mut tip = None;
        for device in &self.devices {
            let is_member = self.household.members.member(device.id).is_some();
            if device.fate != Fate::Here || !is_member {
                continue;
            }
            let name = &device.name;
            let Some(engine) = &device.engine else {
                return Some(format!("{name} is not running"));
            };
            // A device that voted before it was told that its disk went back is out of the game.
            if matches!(engine.standing(), VotingStatus::Superseded { .. }) {
                continue;
            }
            let own = (engine.state().height(), engine.state().tip());
            if *tip.get_or_insert(own) != own {
                return Some(format!(
                    "{name} is at height {}, another at {:?}",
                    own.0,
                    tip.map(|tip| tip.0)
                ));
            }
            let decided = self.checker.height_on(engine.state().branches());
            if own.0 < decided {
                return Some(format!(
                    "{name} is at height {}, {decided} was decided",
                    own.0
                ));
            }
            if let Some(why) = self.is_on_its_way(device, engine) {
                return Some(why);
            }
            if engine.pending() > 0 {
                return Some(format!(
                    "{} edits of {name} are not in its chain",
                    engine.pending()
                ));
            }
            if engine.waiting(&Positions::new()).total > 0 && self.plan.schedule.is_some() {
                return Some(format!("{name} still carries edits"));
            }
            if !device.waiting.is_empty() {
                return Some(format!(
                    "requests {:?} at {name} were not answered",
                    device.waiting
                ));
            }
        }
        tip.is_none().then(|| "nobody is left".to_owned())
    }

    /// Takes the members from the branch on which all have come to rest. The longest history that was seen may be
    /// another one: a device that goes back to a fork can fetch its old branch once more before it follows.
    fn take_members_at_rest(&mut self) {
        let members = &self.household.members;
        let stays =
            |device: &&Device| device.fate == Fate::Here && members.member(device.id).is_some();
        let mut engines = self
            .devices
            .iter()
            .filter(stays)
            .filter_map(|device| device.engine.as_ref());
        if let Some(engine) = engines.find(|engine| *engine.standing() == VotingStatus::Good) {
            self.household.members = engine.state().configuration().clone();
        }
    }

    /// Reads all chains through, and checks what clients were told.
    pub(super) fn conclude(&mut self) -> Result<(), Violation> {
        self.take_members_at_rest();
        let mut places = Places::default();
        let mut branches = Vec::new();
        let mut chain = Vec::new();
        for device in &mut self.devices {
            // Who was removed on the line that all are on is given no more blocks.
            let is_member = self.household.members.member(device.id).is_some();
            if device.fate != Fate::Here || self.plan.losses && !is_member {
                continue;
            }
            let Some(engine) = &mut device.engine else {
                continue;
            };
            // A device that may not go on under its name is behind.
            if matches!(engine.standing(), VotingStatus::Superseded { .. }) {
                continue;
            }
            let reader = engine.store().reader();
            let counts = engine.counts();
            let tip = engine.state().height();
            self.tally.add("duels", counts.duels);
            self.tally.add("ballots", counts.ballots);
            let blocks: Result<Vec<_>, _> = (0..=tip).map(|height| reader.block(height)).collect();
            match blocks {
                Ok(blocks) => {
                    let blocks: Vec<_> = blocks.into_iter().flatten().collect();
                    must(blocks.len() as u64 == tip + 1, || {
                        format!("{} misses blocks", device.name)
                    })?;
                    places = self.checker.read_through(
                        &device.name,
                        engine.state().branches(),
                        &blocks,
                    )?;
                    (branches, chain) = (engine.state().branches().to_vec(), blocks);
                }
                Err(_) if device.injured => {}
                Err(error) => return Err(Violation(format!("{}: {error}", device.name))),
            }
        }
        self.tally.add("blocks", self.checker.height());
        self.tally.add("adoptions", self.checker.adoptions);
        self.count_removals_without_author();
        self.check_pending(&places)?;
        self.check_owed(&places)?;
        self.check_views(&branches, &chain, &places)?;
        for branches in self.checker.branches() {
            self.check_history(branches)?;
        }
        Ok(())
    }

    /// What was written down to wait is in the chain.
    fn check_pending(&self, places: &Places) -> Result<(), Violation> {
        for asked in &self.requests {
            let Request::Append { texts, told, .. } = &asked.what else {
                continue;
            };
            let device = &self.devices[asked.device];
            // What a device wrote apart that was removed meanwhile can enter no more. It keeps it.
            let is_member = self.household.members.member(device.id).is_some();
            let kept = device.fate == Fate::Here && !device.restored && !device.lost_pending;
            let kept = kept && (is_member || !self.plan.losses);
            // A device that has decided alone may have held the only copy of a block.
            let kept = kept && !(device.injured && self.plan.schedule.is_some());
            for text in texts {
                let place = places.texts.get(&text[..]);
                let lost = *told == Some(EditState::Pending) && kept && place.is_none();
                must(!lost, || {
                    format!(
                        "“{}” was acknowledged as pending at {} and is lost",
                        text.escape_ascii(),
                        device.name
                    )
                })?;
            }
        }
        Ok(())
    }

    /// Whether what clients saw in a line of history is linearizable. One line does not know of the
    /// next: nothing promises that who reads in one sees what was written in the other, or that what
    /// re-enters from a line that was left stands where it stood.
    fn check_history(&self, branches: &[EpochStart]) -> Result<(), Violation> {
        let mut appends = Vec::new();
        let mut append_names = Vec::new();
        let mut reads = Vec::new();
        let mut read_names = Vec::new();
        let places = self.checker.texts_on(branches);
        let here = |block: (EpochId, Height)| line_at(branches, block.1) == block.0;
        for (request, asked) in self.requests.iter().enumerate() {
            match &asked.what {
                Request::Append { texts, block, .. } => {
                    // To this line an answer from another one is none.
                    let to = asked.span.to.filter(|_| block.is_some_and(here));
                    let span = Span { to, ..asked.span };
                    for text in texts {
                        let place = places.get(&text[..]).copied();
                        appends.push(Append { span, place });
                        append_names.push(text);
                    }
                }
                &Request::Read {
                    up_to: Some((branch, up_to)),
                } if branches.last().is_some_and(|last| last.epoch == branch) => {
                    reads.push(Read {
                        span: asked.span,
                        up_to,
                    });
                    read_names.push(request);
                }
                Request::Read { .. } | Request::Change => {}
            }
        }
        let Err(fault) = history::check(&appends, &reads) else {
            return Ok(());
        };
        let (what, span) = match fault {
            history::Fault::Lost(index) | history::Fault::Late(index) => (
                format!(
                    "“{}” at {:?}",
                    append_names[index].escape_ascii(),
                    appends[index].place
                ),
                appends[index].span,
            ),
            history::Fault::Stale(index) => (
                format!("read {} up to {}", read_names[index], reads[index].up_to),
                reads[index].span,
            ),
        };
        let Span { from, to } = span;
        let to = to.map(seconds);
        Err(Violation(format!(
            "what clients saw is not linearizable ({fault:?}): {what}, from {} to {to:?}",
            seconds(from)
        )))
    }
}
