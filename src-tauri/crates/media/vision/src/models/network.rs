//! Loads ONNX Runtime and runs one model in it. No other module uses `ort`.

use std::borrow::Cow;
use std::env::consts::{DLL_PREFIX, DLL_SUFFIX};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use ort::environment::Environment;
use ort::logging::LogLevel;
use ort::session::builder::{GraphOptimizationLevel, SessionBuilder};
use ort::session::{Session, SessionInputValue};
use parking_lot::Mutex;

use super::{VisionError, quantised, unusable};

/// The loaded library. A process can load only one, and keeps it until it ends.
#[derive(Clone)]
pub(super) struct Runtime(Environment);

static LOADED: Mutex<Option<Runtime>> = Mutex::new(None);

impl Runtime {
    pub(super) fn path(folders: &[PathBuf]) -> Option<PathBuf> {
        let name = format!("{DLL_PREFIX}onnxruntime{DLL_SUFFIX}");
        let mut paths = folders.iter().map(|folder| folder.join(&name));
        paths.find(|path| path.is_file())
    }

    pub(super) fn find(folders: &[PathBuf]) -> Result<Runtime, VisionError> {
        let path = Runtime::path(folders).ok_or(VisionError::NoRuntime)?;
        // `ort` would look for a relative path beside the program.
        let path = std::path::absolute(&path).map_err(|error| unusable(&path, error))?;
        if is_cut_off(&path).map_err(|error| unusable(&path, error))? {
            return Err(unusable(&path, "the file is incomplete"));
        }
        let mut loaded = LOADED.lock();
        if let Some(runtime) = &*loaded {
            return Ok(runtime.clone());
        }
        kinfolio_common::platform::limit_freed_memory();
        // Any other call to `ort` panics unless this one has succeeded.
        let builder = ort::init_from(&path).map_err(|error| unusable(&path, error))?;
        let environment = builder.with_telemetry(false).build();
        let environment = environment.map_err(|error| unusable(&path, error))?;
        // Errors are returned. The library would also print them.
        environment.set_log_level(LogLevel::Fatal);
        Ok(loaded.insert(Runtime(environment)).clone())
    }

    pub(super) fn load(&self, path: PathBuf) -> Result<Network, VisionError> {
        let converted = quantised::converted(&path)?;
        let session = self.builder(1).and_then(|mut builder| match converted {
            Some(model) => builder.commit_from_memory(&model),
            None => builder.commit_from_file(&path),
        });
        Network::new(session, path)
    }

    /// Loads a model whose constants are in the file `weights`. They are used where they are, and the graph as it is,
    /// which makes loading quick.
    pub(super) fn load_mapped(
        &self,
        weights: PathBuf,
        model: &[u8],
        threads: usize,
    ) -> Result<Network, VisionError> {
        let folder = weights.parent().unwrap_or(&weights);
        let folder = std::path::absolute(folder).map_err(|error| unusable(folder, error))?;
        let load = || {
            self.builder(threads)?
                .with_optimization_level(GraphOptimizationLevel::Disable)?
                .with_prepacking(false)?
                .with_config_entry(
                    "session.model_external_initializers_file_folder_path",
                    folder.to_string_lossy(),
                )?
                .commit_from_memory(model)
        };
        Network::new(load(), weights)
    }

    fn builder(&self, threads: usize) -> ort::Result<SessionBuilder> {
        // Pictures differ in size, so memory that is kept for the next run would mostly stay unused.
        let processor = ort::ep::CPU::default().with_arena_allocator(false).build();
        Ok(Session::builder(&self.0)?
            .with_execution_providers([processor])?
            .with_memory_pattern(false)?
            .with_intra_threads(threads)?
            .with_inter_threads(1)?
            .with_intra_op_spinning(false)?
            .with_inter_op_spinning(false)?
            .with_log_level(LogLevel::Fatal)?)
    }
}

/// Whether a library ends too early. Linux maps such a file without an error, and then kills the process.
fn is_cut_off(path: &Path) -> io::Result<bool> {
    let mut file = File::open(path)?;
    let mut header = [0; 64];
    let length = file.metadata()?.len();
    if length < header.len() as u64 {
        return Ok(true);
    }
    file.read_exact(&mut header)?;
    let number = |at: usize, bytes: usize| {
        let from_highest = header[at..at + bytes].iter().rev();
        from_highest.fold(0, |number, &byte| number << 8 | u64::from(byte))
    };
    // In a 64-bit little-endian ELF file: the start, entry size and length of the table of sections.
    let end = number(0x28, 8).saturating_add(number(0x3a, 2) * number(0x3c, 2));
    Ok(header.starts_with(b"\x7fELF\x02\x01") && length < end)
}

fn one_line(error: &ort::Error) -> String {
    error
        .to_string()
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
}

/// The input or an output of a model.
pub(super) struct Tensor {
    pub(super) shape: Vec<usize>,
    pub(super) values: Vec<f32>,
}

/// One loaded model.
pub(super) struct Network {
    session: Session,
    path: PathBuf,
    /// It follows the session, because fields are dropped in order.
    _release: Release,
}

/// Without it, a process keeps about 300 MB for good once it has loaded the models.
struct Release;

impl Drop for Release {
    fn drop(&mut self) {
        kinfolio_common::platform::release_freed_memory();
    }
}

impl Network {
    fn new(loaded: ort::Result<Session>, path: PathBuf) -> Result<Network, VisionError> {
        let session = loaded.map_err(|error| {
            let detail = one_line(&error)
                .replace(&format!("Load model from {} failed:", path.display()), "");
            unusable(
                &path,
                format!("it is damaged or not an ONNX model ({})", detail.trim()),
            )
        })?;
        Ok(Network {
            session,
            path,
            _release: Release,
        })
    }

    /// Runs a model with one input, and returns the outputs with these names.
    pub(super) fn run<const N: usize>(
        &mut self,
        input: Tensor,
        outputs: [&str; N],
    ) -> Result<[Tensor; N], VisionError> {
        let [name] = self.session.inputs() else {
            return Err(self.unsuitable("it does not take one picture"));
        };
        let input = ort::value::Tensor::from_array((input.shape, input.values));
        let input = input.map_err(|error| self.unsuitable(&one_line(&error)))?;
        self.run_all(vec![(name.name().to_owned().into(), input.into())], outputs)
    }

    /// Runs a model for text. If it takes a mask, it attends to the first `used` tokens.
    pub(super) fn run_tokens(
        &mut self,
        tokens: &[i64],
        used: usize,
        output: &str,
    ) -> Result<Tensor, VisionError> {
        let mut inputs = Vec::new();
        for input in self.session.inputs() {
            let values = match input.name() {
                "attention_mask" => (0..tokens.len())
                    .map(|position| i64::from(position < used))
                    .collect(),
                _ => tokens.to_vec(),
            };
            let values = ort::value::Tensor::from_array(([1, tokens.len()], values));
            let values = values.map_err(|error| self.unsuitable(&one_line(&error)))?;
            inputs.push((input.name().to_owned().into(), values.into()));
        }
        let [output] = self.run_all(inputs, [output])?;
        Ok(output)
    }

    fn run_all<const N: usize>(
        &mut self,
        inputs: Vec<(Cow<'_, str>, SessionInputValue<'_>)>,
        names: [&str; N],
    ) -> Result<[Tensor; N], VisionError> {
        let path = &self.path;
        let failed = |error: ort::Error| unsuitable(path, &one_line(&error));
        let results = self.session.run(inputs).map_err(failed)?;
        let mut outputs = names.map(|_| Tensor {
            shape: Vec::new(),
            values: Vec::new(),
        });
        for (name, output) in names.into_iter().zip(&mut outputs) {
            let missing = || unsuitable(path, &format!("it has no output named {name}"));
            let (shape, values) = results
                .get(name)
                .ok_or_else(missing)?
                .try_extract_tensor::<f32>()
                .map_err(failed)?;
            if !values.iter().all(|value| value.is_finite()) {
                return Err(unsuitable(path, "its results are not numbers"));
            }
            output.shape = shape.iter().map(|&side| side as usize).collect();
            output.values = values.to_vec();
        }
        Ok(outputs)
    }

    /// The name of the first of these outputs that the model has, or else of its first output.
    pub(super) fn output(&self, preferred: &[&str]) -> String {
        let names = || self.session.outputs().iter().map(ort::value::Outlet::name);
        let found = preferred
            .iter()
            .copied()
            .find(|wanted| names().any(|name| name == *wanted));
        found
            .or_else(|| names().next())
            .unwrap_or_default()
            .to_owned()
    }

    pub(super) fn metadata(&self, key: &str) -> Option<String> {
        self.session.metadata().ok()?.custom(key)
    }

    /// The values of an output that must be one row of a plausible length.
    pub(super) fn vector(&self, output: Tensor) -> Result<Vec<f32>, VisionError> {
        match output.shape[..] {
            [1, 2..=4096] => Ok(output.values),
            _ => Err(self.wrong_shape(&output)),
        }
    }

    pub(super) fn wrong_shape(&self, output: &Tensor) -> VisionError {
        self.unsuitable(&format!("its result has the shape {:?}", output.shape))
    }

    pub(super) fn unsuitable(&self, why: &str) -> VisionError {
        unsuitable(&self.path, why)
    }
}

fn unsuitable(path: &Path, why: &str) -> VisionError {
    unusable(path, format!("it is not a model for this job ({why})"))
}
