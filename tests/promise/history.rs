//! One history of a household: played, told, and shortened where it fails.

use std::fmt::{Display, Formatter};
use std::time::{Duration, Instant};

use harness::failures::Fault;
use harness::house;

use crate::folders::Family;
use crate::sharing::SharingFamily;
use crate::step::{FIRST_FOLDER_SEED, FIRST_SHARING_SEED, Kind, PlannedStep, plan};
use crate::world::World;

/// Longest time for which a shorter history is looked for, unless `KINFOLIO_SHORTEN_SECONDS` says so.
const SHORTEN_SECONDS: u64 = 300;

/// What a history is played on.
pub trait Scene {
    /// How it begins with this seed.
    fn found(seed: u64) -> Self;
    /// Takes a step, and tells what happened. `None` if that is not possible now.
    fn perform(&mut self, step: &PlannedStep) -> Option<String>;
    /// Panics if a promise is not kept.
    fn check(&mut self);
    /// Lets all come together in the end.
    fn settle(&mut self);
    /// What each device says of itself.
    fn statuses(&self) -> String;
}

/// The steps of a seed, or some of them.
#[derive(Clone)]
pub struct History {
    seed: u64,
    steps: Vec<PlannedStep>,
}

/// A history in which something was lost.
pub struct Failed {
    history: History,
    story: String,
    /// The step at which it failed.
    step: String,
    /// What each device said of itself then.
    devices: String,
    pub fault: Fault,
}

impl History {
    /// The first steps of this seed. `KINFOLIO_WITHOUT` names kinds of steps that are left out, with
    /// commas between them.
    pub fn of(seed: u64, steps: usize) -> Self {
        let without = std::env::var("KINFOLIO_WITHOUT").unwrap_or_default();
        let mut steps = plan(seed, steps);
        steps.retain(|step| {
            let kind = format!("{:?}", step.kind);
            !without.split(',').any(|one| one == kind)
        });
        Self { seed, steps }
    }

    /// Steps of these kinds. The seed decides only where they happen.
    pub fn with_kinds(seed: u64, kinds: &[Kind]) -> Self {
        let steps = plan(seed, kinds.len()).into_iter().zip(kinds);
        let steps = steps
            .map(|(step, &kind)| PlannedStep { kind, ..step })
            .collect();
        Self { seed, steps }
    }

    /// Exactly these steps, each with its kind, roll and photo. They stay the same when a new kind changes what a seed
    /// plans.
    pub fn with_steps(seed: u64, steps: &[(Kind, u64, u64)]) -> Self {
        let step = |(number, &(kind, roll, photo))| PlannedStep {
            number,
            kind,
            roll,
            photo,
        };
        let steps = (1..).zip(steps).map(step).collect();
        Self { seed, steps }
    }

    /// Leaves out all steps but these.
    pub fn keep(&mut self, numbers: &[usize]) {
        self.steps.retain(|step| numbers.contains(&step.number));
    }

    /// Plays it in a new household; tells what happened.
    ///
    /// # Errors
    /// A promise was not kept.
    pub fn play(&self) -> Result<String, Box<Failed>> {
        match self.seed {
            ..FIRST_FOLDER_SEED => self.play_on::<World>(),
            FIRST_FOLDER_SEED..FIRST_SHARING_SEED => self.play_on::<Family>(),
            FIRST_SHARING_SEED.. => self.play_on::<SharingFamily>(),
        }
    }

    fn play_on<S: Scene>(&self) -> Result<String, Box<Failed>> {
        if house::is_story() {
            house::begin_story(self.seed);
        }
        let mut world = None;
        let mut story = Vec::new();
        let mut reached = (0, String::from("founding"));
        let played = Fault::catch(|| {
            let world = world.insert(S::found(self.seed));
            for step in &self.steps {
                reached = (step.number, format!("{:?}", step.kind));
                let begun = Instant::now();
                if let Some(done) = world.perform(step) {
                    let line = format!("{}. {done}", step.number);
                    if std::env::var_os("KINFOLIO_TELL").is_some() {
                        eprintln!("{line} [{} ms]", begun.elapsed().as_millis());
                    }
                    story.push(line);
                }
                world.check();
            }
            reached.1 = "all come together in the end".to_owned();
            world.settle();
            world.check();
        });
        let story = story.join("\n");
        let Err(fault) = played else {
            return Ok(story);
        };
        // A device that is in trouble may fail again here, which must not end a long run.
        let devices = Fault::catch(|| world.as_ref().map(S::statuses).unwrap_or_default());
        let mut history = self.clone();
        let (number, what) = reached;
        history.steps.retain(|step| step.number <= number);
        Err(Box::new(Failed {
            history,
            story,
            step: format!("step {number}, {what}"),
            devices: devices.unwrap_or_else(|fault| fault.message),
            fault,
        }))
    }
}

impl Scene for World {
    fn found(seed: u64) -> Self {
        Self::of_devices(1 + usize::try_from(seed % 3).unwrap_or_default())
    }

    fn perform(&mut self, step: &PlannedStep) -> Option<String> {
        Self::perform(self, step)
    }

    fn check(&mut self) {
        Self::check(self);
    }

    fn settle(&mut self) {
        Self::settle(self);
    }

    fn statuses(&self) -> String {
        let lines = self.devices.iter().map(|device| {
            let client = device.on.as_ref().map(|(_, client)| client);
            let answer =
                client.and_then(|client| client.try_ask("GET", "/api/v1/ledger", &[], &[]).ok());
            let status = answer.map_or("off".to_owned(), |answer| answer.json().to_string());
            format!("{}: {status}", device.name)
        });
        Vec::from_iter(lines).join("\n")
    }
}

impl Failed {
    /// The shortest history found that fails in the same way: steps are left out, many at a time at first.
    pub fn shortened(self: Box<Self>) -> Box<Self> {
        let kind = self.fault.kind();
        eprintln!("Looking for a shorter history that fails with: {kind}");
        let seconds = number_from("KINFOLIO_SHORTEN_SECONDS").unwrap_or(SHORTEN_SECONDS);
        let begun = Instant::now();
        let mut shortest = self;
        let mut lot = shortest.history.steps.len().div_ceil(2);
        while lot > 0 {
            let mut from = 0;
            while from < shortest.history.steps.len() {
                if begun.elapsed() > Duration::from_secs(seconds) {
                    return shortest;
                }
                let mut shorter = shortest.history.clone();
                let to = shorter.steps.len().min(from + lot);
                shorter.steps.drain(from..to);
                match shorter.play() {
                    Err(failed) if failed.fault.kind() == kind => shortest = failed,
                    _ => from += lot,
                }
            }
            lot /= 2;
        }
        shortest
    }
}

impl Display for Failed {
    fn fmt(&self, to: &mut Formatter<'_>) -> std::fmt::Result {
        let numbers = self
            .history
            .steps
            .iter()
            .map(|step| step.number.to_string());
        let numbers: Vec<_> = numbers.collect();
        write!(
            to,
            "{}\n\n{}\nat {}: {}\n\nReplay it with\nKINFOLIO_WINDOWS_RULES=on KINFOLIO_SEED={} KINFOLIO_STEPS={} \
             cargo test -p kinfolio-tests --test promise -- --nocapture --ignored --exact {}replay",
            self.devices,
            self.story,
            self.step,
            self.fault.message,
            self.history.seed,
            numbers.join(","),
            if house::is_story() { "" } else { "system_" }
        )
    }
}

/// A number in the environment.
pub fn number_from(name: &str) -> Option<u64> {
    std::env::var(name).ok()?.parse().ok()
}
