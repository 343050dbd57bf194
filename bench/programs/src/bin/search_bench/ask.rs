//! Opens a library and searches it. Reports how long the first answer takes, how long each kind of
//! query takes, and how much memory the process uses afterwards. It only measures: there is no pass
//! or fail.

use std::error::Error;
use std::fs::{self, File};
use std::io::{BufWriter, Write};
use std::path::Path;
use std::time::{Duration, Instant};

use kinfolio_library::Library;
use kinfolio_library::query::{self, Found, Wanted};
use serde_json::{Map, Value, json};

use crate::question::{Asker, KINDS, Kind, Question};

const PAGE: usize = 100;
/// Background work starts a few seconds after a library is opened, so a shorter pause does not show that it is done.
const IDLE_TIME: Duration = Duration::from_secs(8);
/// Most clock ticks that an idle process uses in that time.
const IDLE_TICKS: u64 = 40;
const IDLE_CHECKS_MAX: usize = 30;
/// Photos skipped between two pages when a user scrolls far down.
const PASSED_OVER: usize = 2_000;

/// Asks one round of questions for each line on stdin, and prints its times. The library stays open in between, so that
/// another engine can take turns with it. The result is about the whole run.
pub(crate) async fn ask(
    folder: &Path,
    mut asker: Asker,
    questions: usize,
) -> Result<Value, Box<dyn Error>> {
    let root = folder.join("library");
    let began = Instant::now();
    let library = Library::open(&root).await?;
    search(&library, "", None, PAGE).await?;
    let opened_ms = ms(began);
    let memory_opened = memory()?;
    let settling = Instant::now();
    until_idle().await?;
    let background_s = settling.elapsed().as_secs_f64();
    while std::io::stdin().read_line(&mut String::new())? > 0 {
        println!("{}", round(&library, folder, &mut asker, questions).await?);
    }
    let memory_after = memory()?;
    library.close().await;
    Ok(json!({
        "opened_ms": opened_ms,
        "background_s": background_s,
        "memory_opened_bytes": memory_opened,
        "memory_bytes": memory_after,
    }))
}

/// Asks so many questions of each kind, and returns the times by kind.
async fn round(
    library: &Library,
    folder: &Path,
    asker: &mut Asker,
    questions: usize,
) -> Result<Value, Box<dyn Error>> {
    let mut out = BufWriter::new(File::create(folder.join("questions.jsonl"))?);
    let mut kinds = Map::new();
    for &kind in KINDS {
        let mut answers = Answers::default();
        if kind == Kind::FarDown {
            scroll(library, &mut out, questions, &mut answers).await?;
        } else {
            for _ in 0..questions {
                let question = asker.question(kind);
                let began = Instant::now();
                let found = search(library, &question.query, None, PAGE).await?;
                answers.note(began, &found);
                note(&mut out, kind, &question, &found)?;
            }
        }
        kinds.insert(kind.name(), answers.told());
    }
    out.flush()?;
    Ok(kinds.into())
}

/// Waits until the library has counted its originals and looked for the missing ones, which here are all.
async fn until_idle() -> std::io::Result<()> {
    let ticks = || {
        let stat = fs::read_to_string("/proc/self/stat")?;
        let user_and_system = stat.split(' ').skip(13).take(2);
        std::io::Result::Ok(
            user_and_system
                .filter_map(|field| field.parse::<u64>().ok())
                .sum::<u64>(),
        )
    };
    for _ in 0..IDLE_CHECKS_MAX {
        let before = ticks()?;
        tokio::time::sleep(IDLE_TIME).await;
        if ticks()? - before <= IDLE_TICKS {
            break;
        }
    }
    Ok(())
}

/// Requests pages of all photos, with growing distances.
async fn scroll(
    library: &Library,
    out: &mut impl Write,
    questions: usize,
    answers: &mut Answers,
) -> Result<(), Box<dyn Error>> {
    let mut page = search(library, "", None, PASSED_OVER).await?;
    for _ in 0..questions {
        if page.next.is_none() {
            page = search(library, "", None, PASSED_OVER).await?;
        }
        let Some(last) = page.photos.last() else {
            break;
        };
        let ask = json!({ "after": [last.taken_at.wall_ms, last.id] });
        let question = Question {
            query: String::new(),
            ask,
        };
        let began = Instant::now();
        page = search(library, "", page.next, PAGE).await?;
        answers.note(began, &page);
        note(out, Kind::FarDown, &question, &page)?;
        if page.next.is_some() {
            page = search(library, "", page.next, PASSED_OVER).await?;
        }
    }
    Ok(())
}

async fn search(
    library: &Library,
    text: &str,
    cursor: Option<String>,
    limit: usize,
) -> Result<Found, Box<dyn Error>> {
    let wanted = Wanted {
        without_archive: false,
        forms: true,
        of_whole_photos: false,
        query: text.to_owned(),
        limit,
        cursor,
        sort: None,
    };
    Ok(query::search(library.searcher(), wanted).await?)
}

/// Writes a query and its results down, so that another engine can answer it too.
fn note(
    out: &mut impl Write,
    kind: Kind,
    question: &Question,
    found: &Found,
) -> std::io::Result<()> {
    let line = json!({
        "kind": kind.name(),
        "same": kind.means_the_same_in_sql(),
        "query": question.query,
        "ask": question.ask,
        "total": found.total,
        "first": found.photos.first().map(|photo| photo.id),
        "last": found.photos.last().map(|photo| photo.id),
    });
    writeln!(out, "{line}")
}

fn ms(began: Instant) -> f64 {
    began.elapsed().as_secs_f64() * 1e3
}

/// The response times of one kind of query, and how many photos it found.
#[derive(Default)]
struct Answers {
    times_ms: Vec<f64>,
    found: u64,
}

impl Answers {
    fn note(&mut self, began: Instant, found: &Found) {
        self.times_ms.push(ms(began));
        self.found += found.total;
    }

    fn told(mut self) -> Value {
        self.times_ms.sort_unstable_by(f64::total_cmp);
        let count = self.times_ms.len();
        let at = |percent: usize| {
            self.times_ms
                .get((count * percent / 100).min(count.saturating_sub(1)))
        };
        let found_mean = self.found as f64 / count.max(1) as f64;
        json!({ "p50_ms": at(50), "p95_ms": at(95), "p99_ms": at(99), "max_ms": at(100), "found_mean": found_mean })
    }
}

/// The memory of this process: in total, private, and file pages that the system can take back.
fn memory() -> std::io::Result<Value> {
    let status = fs::read_to_string("/proc/self/status")?;
    let bytes = |name: &str| {
        let line = status.lines().find_map(|line| line.strip_prefix(name))?;
        line.split_whitespace()
            .next()?
            .parse::<u64>()
            .ok()
            .map(|kib| kib << 10)
    };
    Ok(json!({ "rss": bytes("VmRSS:"), "own": bytes("RssAnon:"), "files": bytes("RssFile:") }))
}
