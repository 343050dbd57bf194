//! Finds the models on this device, and runs them.

mod faces;
mod files;
mod labels;
mod network;
mod picture;
mod scenes;
mod text;

use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use parking_lot::Mutex;
use rayon_core::{ThreadPool, ThreadPoolBuilder};

use self::faces::FaceFinder;
use self::files::Files;
use self::labels::Labeller;
use self::network::Runtime;
use self::picture::Picture;
use self::scenes::{ImageEncoder, TextEncoder};
use self::text::TextReader;
use crate::{Embedding, Findings, Job, ModelId};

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
    /// For each job, its loaded models. Locked while they run.
    analysers: [Kept<Analyser>; Job::ALL.len()],
    text_encoder: Kept<TextEncoder>,
    thread: OnceLock<Option<ThreadPool>>,
}

impl Models {
    /// Reads nothing yet. For each job, and for the runtime, the first folder that has it counts.
    pub fn new(folders: Vec<PathBuf>) -> Models {
        Models {
            folders,
            tried: Job::ALL.map(|_| Kept::empty()),
            analysers: Job::ALL.map(|_| Kept::empty()),
            text_encoder: Kept::empty(),
            thread: OnceLock::new(),
        }
    }

    /// The model that does a job. Quick while its files stay the same. Files that are new or changed are tried once.
    pub fn model(&self, job: Job) -> Result<ModelId, VisionError> {
        Ok(self.usable(job)?.id)
    }

    /// Does a job on an upright JPEG. Returns the model that did it.
    pub fn analyse(&self, job: Job, jpeg: &[u8]) -> Result<(ModelId, Findings), VisionError> {
        let Usable { id, files, runtime } = self.usable(job)?;
        let picture = Picture::decode(jpeg)?;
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
        let findings = self.on_own_thread(|| {
            self.analysers[job as usize].with(sources, load, |analyser| analyser.analyse(&picture))
        })?;
        Ok((id, findings))
    }

    /// The embedding of a description, and the similarity from which a picture fits it.
    pub fn describe(&self, text: &str) -> Result<(ModelId, Embedding, f32), VisionError> {
        let usable = self
            .usable(Job::Scenes)
            .inspect_err(|_| self.text_encoder.clear());
        let Usable { id, files, runtime } = usable?;
        let load = || files.read(|folder| TextEncoder::load(&runtime, folder));
        self.text_encoder
            .with(vec![files.clone()], load, |encoder| {
                Ok((
                    id,
                    Embedding::of(&encoder.encode(text)?),
                    encoder.threshold(),
                ))
            })
    }

    /// Frees the memory of the models that analyse pictures. They are loaded again when needed.
    pub fn unload(&self) {
        self.analysers.iter().for_each(Kept::clear);
    }

    /// The C library keeps freed memory for each thread, so models that run on changing threads need it many times.
    fn on_own_thread<T: Send>(&self, work: impl FnOnce() -> T + Send) -> T {
        let builder = || {
            ThreadPoolBuilder::new()
                .num_threads(1)
                .thread_name(|_| "models".to_owned())
        };
        match self
            .thread
            .get_or_init(|| builder().stack_size(8 << 20).build().ok())
        {
            Some(thread) => thread.install(work),
            None => work(),
        }
    }

    fn usable(&self, job: Job) -> Result<Usable, VisionError> {
        let files = Files::find(&self.folders, job)?;
        let runtime = Runtime::find(&self.folders)?;
        let trial = || {
            Ok(files.read(|folder| {
                match Analyser::load(&runtime, &files, None)? {
                    Analyser::Faces(mut finder) => finder.try_out(),
                    Analyser::Things(mut labeller) => labeller.try_out(),
                    Analyser::Text(mut reader) => reader.try_out(),
                    Analyser::Scenes(encoder) => encoder.try_out(&runtime, folder),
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
    Scenes(ImageEncoder),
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
            Job::Scenes => Analyser::Scenes(ImageEncoder::load(runtime, folder)?),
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
        }
        Ok(findings)
    }
}
