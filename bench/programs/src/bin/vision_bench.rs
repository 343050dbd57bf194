//! The part of `bench/parts/faces.py` that runs Kinfolio's code. Prints JSON.
//!
//! - `vision_bench faces|things|text|scenes MODELS JPEG...`: the findings and the time for each picture, and for
//!   faces their clusters at several thresholds.
//! - `vision_bench graphs FOLDER MODELS...`: saves the graphs for faces and descriptions, for `recognition.py`.
//! - `vision_bench clusters COUNT`: the time to cluster generated faces.

use std::error::Error;
use std::io::{self, Write};
use std::path::PathBuf;
use std::time::Instant;
use std::{env, fs};

use kinfolio_metadata::FileHash;
use kinfolio_vision::{Clusters, Embedding, Job, Models};
use serde_json::{Value, json};

const THRESHOLDS: [f32; 7] = [0.35, 0.4, 0.45, 0.5, 0.55, 0.6, 0.65];

/// Generated faces: how many people come again, and one face in how many is of someone who does not.
const PEOPLE: u64 = 300;
const STRANGER_EVERY: u64 = 5;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let mut result = match &arguments[..] {
        [task, count] if task == "clusters" => clusters(count.parse()?),
        [task, folder, models @ ..] if task == "graphs" => {
            for (name, graph) in Models::new(models.iter().map(PathBuf::from).collect()).graphs()? {
                fs::write(PathBuf::from(folder).join(name), graph)?;
            }
            json!({})
        }
        [job, models, pictures @ ..] => {
            let job = Job::ALL
                .into_iter()
                .find(|one| one.name() == job)
                .ok_or("unknown job")?;
            analyse(job, &Models::new(vec![models.into()]), pictures)?
        }
        _ => return Err("give JOB MODELS JPEG..., or: clusters COUNT".into()),
    };
    result["peak_mb"] = json!(peak_mb());
    Ok(writeln!(io::stdout(), "{result}")?)
}

fn analyse(job: Job, models: &Models, paths: &[String]) -> Result<Value, Box<dyn Error>> {
    let (model, trial_ms) = timed(|| models.model(job));
    let model = model?.to_string();
    let mut pictures = Vec::new();
    let mut faces = Vec::new();
    for (number, path) in paths.iter().enumerate() {
        let jpeg = fs::read(path)?;
        let (result, ms) = timed(|| models.analyse(job, &jpeg));
        let (_, findings) = result?;
        faces.extend(
            findings
                .faces
                .iter()
                .map(|face| (photo(number), face.embedding.clone())),
        );
        pictures.push(json!({ "path": path, "ms": ms, "findings": findings }));
    }
    let mut clusters = json!({ "default": Clusters::default().of(&faces) });
    for threshold in THRESHOLDS {
        clusters[format!("{threshold:.2}")] = json!(Clusters::with_threshold(threshold).of(&faces));
    }
    Ok(json!({ "model": model, "trial_ms": trial_ms, "pictures": pictures, "clusters": clusters }))
}

/// Two faces of one generated person have a similarity of about 0.7.
fn clusters(count: usize) -> Value {
    let mut random = fastrand::Rng::with_seed(1);
    let mut face = |number: usize| {
        let is_stranger = random.u64(..STRANGER_EVERY) == 0;
        let mut looks = fastrand::Rng::with_seed(if is_stranger {
            random.u64(PEOPLE..)
        } else {
            random.u64(..PEOPLE)
        });
        let values = (0..128).map(|_| looks.f32() - 0.5 + (random.f32() - 0.5) * 0.65);
        (photo(number), Embedding::of(&values.collect::<Vec<_>>()))
    };
    let faces: Vec<_> = (0..count + 10).map(&mut face).collect();
    let mut clusters = Clusters::default();
    let (_, first_ms) = timed(|| clusters.of(&faces[..count]));
    let (_, ten_more_ms) = timed(|| clusters.of(&faces));
    json!({ "faces": count, "first_ms": first_ms, "ten_more_ms": ten_more_ms })
}

fn photo(number: usize) -> FileHash {
    let mut id = [0; 32];
    id[..8].copy_from_slice(&(number as u64).to_be_bytes());
    FileHash(id)
}

fn timed<T>(work: impl FnOnce() -> T) -> (T, f64) {
    let began = Instant::now();
    (work(), began.elapsed().as_secs_f64() * 1000.0)
}

/// Only on Linux.
fn peak_mb() -> Option<u64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let kibibytes = status
        .lines()
        .find_map(|line| line.strip_prefix("VmHWM:"))?;
    Some(kibibytes.split_whitespace().next()?.parse::<u64>().ok()? * 1024 / 1_000_000)
}
