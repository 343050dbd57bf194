//! Finds the models on this device, and runs them.

#![allow(
    clippy::disallowed_methods,
    reason = "models keep their threads, and the real clock"
)]

mod analyst;
mod faces;
mod files;
mod labels;
mod network;
mod onnx;
mod picture;
mod quantised;
mod scenes;
mod siglip;
mod text;

use std::collections::VecDeque;
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use self::analyst::{Analyst, OwnThread};
use self::faces::FaceFinder;
use self::files::Files;
use self::labels::Labeller;
use self::network::Runtime;
use self::picture::Picture;
use self::text::TextReader;
use crate::published::Published;
use crate::{Description, Embedding, Findings, Job, ModelId};

/// The rest of a description is ignored.
const DESCRIPTION_CHARS_MAX: usize = 1000;
/// The meanings of this many descriptions are kept, so that further pages and smart albums need no encoder.
const DESCRIPTIONS_KEPT: usize = 256;

/// Why a job cannot be done.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VisionError {
    /// No folder has the job's models.
    #[error("the models are not installed")]
    NoModel,
    /// No folder has ONNX Runtime.
    #[error("ONNX Runtime is not installed")]
    NoRuntime,
    /// A model or the runtime is damaged, or does something else than the job needs.
    #[error("{} cannot be used: {why}", path.display())]
    Unusable {
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
        why: String,
    },
    /// This picture cannot be decoded. Others can.
    #[error("the picture cannot be read: {0}")]
    Picture(String),
    /// The model fails on this picture, although it works with another one.
    #[error("the model fails on this picture: {0}")]
    FailsOnPicture(String),
}

fn unusable(path: &Path, why: impl fmt::Display) -> VisionError {
    VisionError::Unusable {
        path: path.to_owned(),
        why: why.to_string(),
    }
}

/// The models in some folders. All methods block.
#[derive(derive_more::Debug)]
#[debug("Models({folders:?})")]
pub struct Models {
    folders: Vec<PathBuf>,
    /// For each job, the result of the trial run.
    tried: [Kept<Result<ModelId, VisionError>>; Job::ALL.len()],
    /// The analysts that have no picture at the moment. The last one has worked most recently.
    idle: Mutex<Vec<Analyst>>,
    text_encoder: Kept<TextEncoder>,
    /// When the text encoder was last asked, while it may be loaded.
    last_described: Mutex<Option<Instant>>,
    /// The latest first.
    described: Kept<VecDeque<(String, Description)>>,
    /// Whether the files of the built-in model have their hashes, once that is known.
    hashed: Mutex<Option<(Files, Result<(), VisionError>)>>,
    /// Held while these files are hashed, so that one analyst does that and the others wait.
    hashing: Mutex<()>,
    thread: OnceLock<OwnThread>,
}

impl Models {
    /// Reads nothing yet. For each job, and for the runtime, the first folder that has it counts.
    pub fn new(folders: Vec<PathBuf>) -> Models {
        Models {
            folders,
            tried: Job::ALL.map(|_| Kept::empty()),
            idle: Mutex::default(),
            text_encoder: Kept::empty(),
            last_described: Mutex::default(),
            described: Kept::empty(),
            hashed: Mutex::default(),
            hashing: Mutex::default(),
            thread: OnceLock::new(),
        }
    }

    /// The model that does a job. Quick while its files stay the same. Files that are new or changed are tried once.
    pub fn model(&self, job: Job) -> Result<ModelId, VisionError> {
        Ok(self.usable(job)?.id)
    }

    /// Whether a download would bring a job's model: there is none, or the built-in one is damaged. Never without the
    /// runtime, which only packages bring.
    pub fn lacks(&self, job: Job) -> bool {
        let lacks = match Files::locate(&self.folders, job) {
            Some(files) => files.is_built_in && self.usable(job).is_err(),
            None => true,
        };
        lacks && Runtime::path(&self.folders).is_some()
    }

    /// Whether people have added a model for descriptions of their own.
    pub fn has_own_scenes(&self) -> bool {
        Files::locate(&self.folders, Job::Scenes).is_some_and(|files| !files.is_built_in)
    }

    /// Where this device has a published file. Its hash is not checked.
    pub fn path_of(&self, file: &Published) -> Option<PathBuf> {
        let mut paths = self.folders.iter().map(|folder| folder.join(file.path));
        paths.find(|path| file.has_size_of(path).unwrap_or(false))
    }

    /// Does a job on an upright JPEG. Returns the model that did it.
    ///
    /// It runs on one core, at a low priority. Calls that overlap use further cores, each with its own loaded models.
    pub fn analyse(&self, job: Job, jpeg: &[u8]) -> Result<(ModelId, Findings), VisionError> {
        self.analyse_picture(job, || Picture::decode(jpeg))
    }

    /// Does a job on a grey picture. That shows whether its models work on this computer at all.
    pub fn try_out(&self, job: Job) -> Result<(), VisionError> {
        self.analyse_picture(job, || Ok(Picture::harmless()))
            .map(drop)
    }

    fn analyse_picture(
        &self,
        job: Job,
        picture: impl FnOnce() -> Result<Picture, VisionError> + Send,
    ) -> Result<(ModelId, Findings), VisionError> {
        let Usable { id, files, runtime } = self.usable(job)?;
        if files.is_built_in {
            self.expect_hashes(&files)?;
        }
        if !self.has_own_scenes() {
            self.unload_text_encoder();
        }
        // Faces are checked with the model for things if there is one. The embeddings are the same without it, so it
        // is no part of the id.
        let things = (job == Job::Faces)
            .then(|| self.usable(Job::Things).ok())
            .flatten();
        let things = things.map(|things| things.files);
        let sources = [Some(&files), things.as_ref()]
            .into_iter()
            .flatten()
            .cloned()
            .collect();
        let load = || files.read(|_| Analyser::load(&runtime, &files, things.as_ref()));
        let idle = self.idle.lock().pop();
        let analyst = idle.unwrap_or_else(Analyst::new);
        let findings = analyst.analyse(sources, load, picture);
        self.idle.lock().push(analyst);
        Ok((id, findings?))
    }

    /// About how much memory a job needs on each core. All cores share the weights of the built-in model for
    /// descriptions, because those are pages of its file.
    pub fn bytes_per_core(&self, job: Job) -> u64 {
        let megabytes = match job {
            Job::Faces | Job::Things => 250,
            Job::Text => 400,
            Job::Scenes if self.has_own_scenes() => 700,
            Job::Scenes => 50,
        };
        megabytes << 20
    }

    /// The number of cores whose models are in memory, while no picture is analysed.
    pub fn cores_in_memory(&self) -> usize {
        self.idle.lock().len()
    }

    /// Frees the memory of the models that analyse pictures, except on this many cores.
    pub fn keep_in_memory(&self, cores: usize) {
        let mut idle = self.idle.lock();
        let too_many = idle.len().saturating_sub(cores);
        let dropped = Vec::from_iter(idle.drain(..too_many));
        // Freeing takes a while, and a search must not wait for that.
        drop(idle);
        drop(dropped);
    }

    /// What a text means to the model for [`Job::Scenes`].
    pub fn describe(&self, text: &str) -> Result<Description, VisionError> {
        let usable = self.usable(Job::Scenes);
        let Usable { id, files, runtime } = usable.inspect_err(|_| self.unload_text_encoder())?;
        let text: String = text.trim().chars().take(DESCRIPTION_CHARS_MAX).collect();
        let encode = || {
            *self.last_described.lock() = Some(Instant::now());
            if files.is_built_in {
                // Its encoders load quickly, so they take turns in memory with all other models.
                self.unload();
            }
            let load = || files.read(|_| TextEncoder::load(&runtime, &files));
            let described = self.on_own_thread(|| {
                self.text_encoder
                    .with(vec![files.clone()], load, |encoder| match encoder {
                        TextEncoder::BuiltIn(encoder) => encoder.describe(&text),
                        TextEncoder::Own(encoder) => encoder.describe(id, &text),
                    })
            });
            *self.last_described.lock() = Some(Instant::now());
            described
        };
        self.described.with(
            vec![files.clone()],
            || Ok(VecDeque::new()),
            |kept| {
                let at = kept.iter().position(|(known, _)| *known == text);
                let known = at.and_then(|at| kept.remove(at));
                let description = known.map_or_else(encode, |(_, description)| Ok(description))?;
                kept.truncate(DESCRIPTIONS_KEPT - 1);
                kept.push_front((text.clone(), description.clone()));
                Ok(description)
            },
        )
    }

    /// For how long the text encoder has not been used. `None` if it is not loaded.
    pub fn text_encoder_idle(&self) -> Option<Duration> {
        self.last_described.lock().map(|time| time.elapsed())
    }

    /// The graphs of the models for faces and of the built-in one for descriptions, as ONNX Runtime gets them, by name.
    /// The benchmarks run them without Kinfolio.
    pub fn graphs(&self) -> Result<Vec<(&'static str, Vec<u8>)>, VisionError> {
        let folder = |job| self.usable(job).map(|usable| usable.files.folder);
        let mut graphs = vec![("describe.onnx", siglip::image_graph(&folder(Job::Scenes)?)?)];
        for name in [faces::DETECTOR, faces::EMBEDDER] {
            let graph = quantised::converted(&folder(Job::Faces)?.join(name))?;
            graphs.extend(graph.map(|graph| (name, graph)));
        }
        Ok(graphs)
    }

    /// Frees the memory of the text encoder. It is loaded again when needed.
    pub fn unload_text_encoder(&self) {
        *self.last_described.lock() = None;
        self.text_encoder.clear();
    }

    /// Frees the memory of the models that analyse pictures. They are loaded again when needed. Models that are
    /// running stay, so that a search does not wait for them.
    pub fn unload(&self) {
        self.keep_in_memory(0);
    }

    /// The id of the built-in model is a constant, and damaged weights would spoil the findings of the whole household.
    /// Hashing them takes seconds, so it waits until a picture is analysed.
    fn expect_hashes(&self, files: &Files) -> Result<(), VisionError> {
        let _hashing = self.hashing.lock();
        self.known_hashes(files).unwrap_or_else(|| {
            let result = files.read(|_| files.expect_published(Published::has_hash_of));
            *self.hashed.lock() = Some((files.clone(), result.clone()));
            result
        })
    }

    fn known_hashes(&self, files: &Files) -> Option<Result<(), VisionError>> {
        let hashed = self.hashed.lock().clone();
        hashed
            .filter(|(of, _)| of == files)
            .map(|(_, result)| result)
    }

    /// Runs a model for which somebody waits, at the usual priority.
    fn on_own_thread<T: Send>(&self, work: impl FnOnce() -> T + Send) -> T {
        self.thread
            .get_or_init(|| OwnThread::start("models", || ()))
            .run(work)
    }

    fn usable(&self, job: Job) -> Result<Usable, VisionError> {
        let files = Files::find(&self.folders, job)?;
        let runtime = Runtime::find(&self.folders)?;
        if files.is_built_in {
            files.expect_published(Published::has_size_of)?;
            self.known_hashes(&files).transpose()?;
            let id = ModelId::built_in();
            return Ok(Usable { id, files, runtime });
        }
        let trial = || {
            Ok(files.read(|folder| {
                match Analyser::load(&runtime, &files, None)? {
                    Analyser::Faces(mut finder) => finder.try_out(),
                    Analyser::Things(mut labeller) => labeller.try_out(),
                    Analyser::Text(mut reader) => reader.try_out(),
                    Analyser::Scenes(encoder) => encoder.try_out(&runtime, folder),
                    Analyser::BuiltInScenes(_) => Ok(()),
                }?;
                files.id()
            }))
        };
        let trial = || self.on_own_thread(trial);
        let id =
            self.tried[job as usize].with(vec![files.clone()], trial, |result| result.clone())?;
        Ok(Usable { id, files, runtime })
    }
}

/// Model files that have passed their trial run.
struct Usable {
    id: ModelId,
    files: Files,
    runtime: Runtime,
}

/// A value that is made from files, and kept while they stay the same.
struct Kept<T>(Mutex<Option<(Vec<Files>, T)>>);

impl<T> Kept<T> {
    fn empty() -> Kept<T> {
        Kept(Mutex::new(None))
    }

    fn with<R>(
        &self,
        sources: Vec<Files>,
        make: impl FnOnce() -> Result<T, VisionError>,
        work: impl FnOnce(&mut T) -> Result<R, VisionError>,
    ) -> Result<R, VisionError> {
        let mut kept = self.0.lock();
        // An outdated value is dropped first, so that two models are never in memory together.
        let current = kept.take().filter(|(old, _)| *old == sources);
        let value = current.map_or_else(make, |(_, value)| Ok(value))?;
        work(&mut kept.insert((sources, value)).1)
    }

    fn clear(&self) {
        *self.0.lock() = None;
    }
}

/// The loaded models of one job.
enum Analyser {
    Faces(Box<FaceFinder>),
    Things(Labeller),
    Text(Box<TextReader>),
    Scenes(scenes::ImageEncoder),
    BuiltInScenes(siglip::ImageEncoder),
}

impl Analyser {
    fn load(
        runtime: &Runtime,
        files: &Files,
        things: Option<&Files>,
    ) -> Result<Analyser, VisionError> {
        let folder = &files.folder;
        Ok(match files.job {
            Job::Faces => {
                let labeller = things.map(|things| Labeller::load(runtime, &things.folder));
                Analyser::Faces(Box::new(FaceFinder::load(
                    runtime,
                    folder,
                    labeller.transpose()?,
                )?))
            }
            Job::Things => Analyser::Things(Labeller::load(runtime, folder)?),
            Job::Text => Analyser::Text(Box::new(TextReader::load(runtime, folder)?)),
            Job::Scenes if files.is_built_in => {
                Analyser::BuiltInScenes(siglip::ImageEncoder::load(runtime, folder)?)
            }
            Job::Scenes => Analyser::Scenes(scenes::ImageEncoder::load(runtime, folder)?),
        })
    }

    fn analyse(&mut self, picture: &Picture) -> Result<Findings, VisionError> {
        let mut findings = Findings::default();
        match self {
            Analyser::Faces(finder) => findings.faces = finder.faces(picture)?,
            Analyser::Things(labeller) => {
                let (things, embedding) = labeller.label(picture)?;
                (findings.things, findings.embedding) = (things, Some(embedding));
            }
            Analyser::Text(reader) => findings.text = reader.read(picture)?,
            Analyser::Scenes(encoder) => {
                findings.embedding = Some(Embedding::of(&encoder.encode(picture)?));
            }
            Analyser::BuiltInScenes(encoder) => findings = encoder.analyse(picture)?,
        }
        Ok(findings)
    }
}

enum TextEncoder {
    BuiltIn(siglip::TextEncoder),
    Own(scenes::TextEncoder),
}

impl TextEncoder {
    fn load(runtime: &Runtime, files: &Files) -> Result<TextEncoder, VisionError> {
        Ok(if files.is_built_in {
            TextEncoder::BuiltIn(siglip::TextEncoder::load(runtime, &files.folder)?)
        } else {
            TextEncoder::Own(scenes::TextEncoder::load(runtime, &files.folder)?)
        })
    }
}

/// What `scripts/install test-system` has put into the cache.
#[cfg(test)]
fn cached(path: &str) -> PathBuf {
    use std::env;

    let home = || env::home_dir().unwrap().join(".cache");
    let caches = env::var_os("XDG_CACHE_HOME").map_or_else(home, PathBuf::from);
    let cache = env::var_os("KINFOLIO_CACHE").map_or(caches.join("kinfolio"), PathBuf::from);
    cache.join(path)
}
