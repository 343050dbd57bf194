//! Three devices that are updated one after the other, while edits go on.

use std::fs;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use harness::http::Client;
use harness::library::{Household, eventually};
use harness::program::Program;
use harness::three::Three;
use serde_json::{Value, json};

use crate::records::are_the_same;
use crate::release::{NEWEST_LEVEL, Release, for_each_program};

for_each_program!(
    system_edits_continue_during_a_rolling_upgrade,
    system_a_long_offline_device_rejoins_updated_devices_and_is_updated
);

/// Files whose captions are edited.
const FILES: usize = 20;

/// For how long edits may wait beyond the time that a device takes to start.
const MARGIN: Duration = Duration::from_secs(2);

/// An edit that a device has acknowledged.
struct Edit {
    file: usize,
    caption: String,
    at: Instant,
    committed: bool,
}

/// Edits that go on until it is over.
struct Edits {
    ids: Vec<String>,
    done: Mutex<Vec<Edit>>,
    over: AtomicBool,
}

impl Edits {
    /// Stores the files that are edited.
    fn of_new_files(client: &Client) -> Self {
        let ids = (0..FILES).map(|n| {
            let path = format!("/api/v1/files?name={n}.txt");
            let stored = client.ask("POST", &path, &[], format!("file {n}").as_bytes());
            stored.is(201).json()["id"].as_str().unwrap().to_owned()
        });
        Self {
            ids: ids.collect(),
            done: Mutex::default(),
            over: AtomicBool::new(false),
        }
    }

    /// Sends one edit after the other to device `n`, whenever it runs.
    fn keep_writing(&self, n: usize, client: &Client) {
        for count in 0.. {
            if self.over.load(Ordering::Relaxed) {
                return;
            }
            let file = count % FILES;
            let caption = format!("{n}/{count}");
            let path = format!("/api/v1/photos/{}", self.ids[file]);
            let change = json!({ "caption": caption }).to_string();
            let json = [("content-type", "application/json")];
            let answer = client.try_ask("PATCH", &path, &json, change.as_bytes());
            if let Some(answer) = answer.ok().filter(|answer| answer.status == 200) {
                let committed = answer.json()["state"] == "committed";
                let at = Instant::now();
                let edit = Edit {
                    file,
                    caption,
                    at,
                    committed,
                };
                self.done.lock().unwrap().push(edit);
            }
            std::thread::sleep(Duration::from_millis(5));
        }
    }

    /// Edits on all devices while `work` is done.
    fn during(&self, clients: &[Client], work: impl FnOnce()) {
        std::thread::scope(|scope| {
            for (n, client) in clients.iter().enumerate() {
                scope.spawn(move || self.keep_writing(n, client));
            }
            let ended = std::panic::catch_unwind(std::panic::AssertUnwindSafe(work));
            self.over.store(true, Ordering::Relaxed);
            ended.unwrap_or_else(|panic| std::panic::resume_unwind(panic));
        });
    }

    /// The longest time without an acknowledged edit.
    fn longest_pause(&self, counts: impl Fn(&Edit) -> bool) -> Duration {
        let done = self.done.lock().unwrap();
        let mut times: Vec<_> = done
            .iter()
            .filter(|edit| counts(edit))
            .map(|edit| edit.at)
            .collect();
        times.sort();
        let pauses = times.windows(2).map(|pair| pair[1] - pair[0]);
        pauses.max().expect("edits")
    }

    /// Checks that a device has each acknowledged edit once.
    fn are_all_at(&self, client: &Client) {
        let done = self.done.lock().unwrap();
        for (file, id) in self.ids.iter().enumerate() {
            let history = client.get(&format!("/api/v1/photos/{id}/history"));
            let history = history.is(200).json();
            let captions: Vec<_> = history["entries"]
                .as_array()
                .unwrap()
                .iter()
                .filter_map(|item| item["change"]["caption"].as_str())
                .collect();
            for edit in done.iter().filter(|edit| edit.file == file) {
                let times = captions
                    .iter()
                    .filter(|caption| **caption == edit.caption)
                    .count();
                assert_eq!(times, 1, "{} is there {times} times", edit.caption);
            }
        }
    }
}

/// Waits until all devices that run see each other.
fn meet(three: &Three) {
    let running: Vec<_> = (0..3).filter(|&n| three.nodes[n].is_some()).collect();
    for &n in &running {
        eventually("all that run see each other", || {
            let members = three.ledger(n)["members"].as_array()?.clone();
            let seen = members.iter().filter(|one| one["reachable"] == true);
            (seen.count() == running.len()).then_some(())
        });
    }
}

/// Updates one device to today's program; says how long that took to start.
fn update(three: &mut Three, n: usize, while_stopped: impl FnOnce(&Household)) -> Duration {
    let node = three.nodes[n].take().unwrap();
    let address = node.address.clone();
    assert!(node.terminate().success());
    while_stopped(&three.homes[n]);
    three.homes[n].install(&Program::built());
    let began = Instant::now();
    three.nodes[n] = Some(three.homes[n].serve_api(&address));
    let took = began.elapsed();
    meet(three);
    took
}

/// Checks what holds once all devices run today's program.
fn is_updated(three: &Three, edits: &Edits, longest_start: Duration) {
    eventually("nothing is pending and all have one ledger", || {
        let ledgers: Vec<_> = (0..3).map(|n| three.ledger(n)).collect();
        let same = |one: &Value| one["pending"] == 0 && one["tip"] == ledgers[0]["tip"];
        ledgers.iter().all(same).then_some(())
    });
    for n in 0..3 {
        eventually("the feature level has risen by itself", || {
            (three.ledger(n)["feature_level"] == *NEWEST_LEVEL).then_some(())
        });
    }
    let clients = [0, 1, 2].map(|n| three.client(n));
    for client in &clients {
        edits.are_all_at(client);
    }
    are_the_same(&clients, &edits.ids.iter().cloned().collect());
    let count = edits.done.lock().unwrap().len();
    let pause = edits.longest_pause(|_| true);
    let decided = edits.longest_pause(|edit| edit.committed);
    eprintln!(
        "{count} edits; at most {} ms without one, {} ms without a decided one; a start took up to {} ms",
        pause.as_millis(),
        decided.as_millis(),
        longest_start.as_millis()
    );
    assert!(
        pause <= longest_start + MARGIN,
        "no edit was taken for {pause:?}"
    );
}

fn system_edits_continue_during_a_rolling_upgrade(release: &Release) {
    let Some(released) = release.program() else {
        return;
    };
    let mut three = Three::found_with(&released);
    let edits = Edits::of_new_files(&three.client(0));
    let clients = [0, 1, 2].map(|n| three.client(n));
    let mut starts = Vec::new();
    edits.during(&clients, || {
        for n in 0..3 {
            starts.push(update(&mut three, n, |_| ()));
        }
    });
    is_updated(&three, &edits, starts.into_iter().max().unwrap());
}

/// Notes in the library of a device that is stopped that it has not heard of `other` for two days.
/// Silence is counted while a device runs, so that a test cannot wait for it.
fn let_silence_pass(home: &Household, other: &str) {
    let file = home.root().join("identity/last-heard");
    let text = fs::read_to_string(&file).unwrap_or_default();
    let others = text.lines().filter(|line| !line.starts_with(other));
    let silent = format!("{other} {} -", 2 * 24 * 3600);
    let lines: Vec<_> = others.chain([silent.as_str()]).collect();
    fs::write(&file, lines.join("\n") + "\n").unwrap();
}

fn system_a_long_offline_device_rejoins_updated_devices_and_is_updated(release: &Release) {
    let Some(released) = release.program() else {
        return;
    };
    let mut three = Three::found_with(&released);
    three.homes[0]
        .run(["household", "--prune-after", "1d"])
        .succeeded();
    let edits = Edits::of_new_files(&three.client(0));
    let clients = [0, 1, 2].map(|n| three.client(n));
    let address = three.node(2).address.clone();
    three.agree();
    let away = three.ledger(2)["device"]["id"].as_str().unwrap().to_owned();
    three.nodes[2].take().unwrap().terminate();

    let mut starts = Vec::new();
    edits.during(&clients, || {
        for n in [0, 1] {
            let silent = |home: &Household| let_silence_pass(home, &away);
            starts.push(update(&mut three, n, silent));
        }
        let counts = |three: &Three, n: usize, expected: bool| {
            let members = three.ledger(n)["members"].as_array().unwrap().clone();
            let mut devices = members.iter();
            devices.any(|one| one["id"] == *away && (one["role"] == "voter") == expected)
        };
        for n in [0, 1] {
            eventually("the device that is away does not count", || {
                counts(&three, n, false).then_some(())
            });
        }
        three.nodes[2] = Some(three.homes[2].serve_api(&address));
        meet(&three);
        for n in 0..3 {
            eventually("it counts again", || counts(&three, n, true).then_some(()));
        }
        starts.push(update(&mut three, 2, |_| ()));
    });
    is_updated(&three, &edits, starts.into_iter().max().unwrap());
}
