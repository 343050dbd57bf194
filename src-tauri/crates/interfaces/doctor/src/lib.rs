//! Tries everything that depends on the operating system, in a temporary library, and describes the results.
//!
//! People send the report to strangers. So the checks use only generated files, name no disk and no address, and
//! [`Private`] removes the paths that the system's error messages may contain. Nothing leaves the computer.

mod checks;

use std::cmp::Reverse;
use std::fmt::Write;
use std::io::{self, Read};
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs};

use futures_util::FutureExt;
use kinfolio_common::files;
use kinfolio_core::folder::layout::{Layout, folder_marks};
use kinfolio_core::lifecycle::founding::{self, Founding};
use kinfolio_core::projection::rebuilding::Reporter;
use kinfolio_environment::{TimeLimit, variable};
use kinfolio_library::Library;
use kinfolio_node::{DeviceId, NetworkOptions};
use tokio::task::spawn_blocking;

/// How long one check may take. Loading the models on a slow disk takes the longest.
const CHECK_TIME_MAX: Duration = Duration::from_mins(3);

/// The name under which the report is usually saved.
pub const FILE_NAME: &str = "kinfolio-report.txt";

/// The first words of every report.
const TITLE: &str = "Report of Kinfolio";

/// How a check has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// It works.
    Works,
    /// Something optional is missing, such as ffmpeg. Kinfolio works without it.
    Limited,
    /// It should work, and does not.
    Failed,
}

/// The result of one check.
#[derive(Clone, Debug, serde::Serialize)]
pub struct Finding {
    /// What was tried.
    pub check: &'static str,
    /// How it has ended.
    pub outcome: Outcome,
    /// What happened, in English.
    pub detail: String,
}

/// The results of all checks.
#[derive(Clone, Debug)]
pub struct Report {
    /// In the order in which they ran.
    pub findings: Vec<Finding>,
}

/// What a check returns. An error counts as [`Outcome::Failed`].
type Tried<T = (Outcome, String)> = Result<T, Box<dyn std::error::Error + Send + Sync>>;

/// Runs all checks. Of the family's library in `root`, only the models and the disk are looked at. It need not exist.
pub async fn examine(root: Option<&Path>) -> Report {
    let layout = root.map(Layout::new);
    let mut results = Vec::new();
    let temporary = tempfile::Builder::new()
        .prefix("kinfolio-doctor-")
        .tempdir();
    let opened = match &temporary {
        Ok(folder) => open_library(folder.path().join("library")).await,
        Err(error) => Err(format!("no temporary folder can be made: {error}").into()),
    };
    match (opened, &temporary) {
        (Ok(library), Ok(folder)) => {
            results.push((
                "library",
                Ok((
                    Outcome::Works,
                    "a new library was created and opened".to_owned(),
                )),
            ));
            let folder = folder.path();
            let checks = [
                ("previews", checks::previews(&library, folder).boxed()),
                ("video", checks::video(&library, folder).boxed()),
                (
                    "models",
                    checks::models(layout.as_ref().unwrap_or(library.core().layout())).boxed(),
                ),
                ("disks", checks::disks(root.unwrap_or(folder)).boxed()),
                ("renaming", checks::renaming(folder).boxed()),
                ("network", checks::network(&library).boxed()),
                ("power", checks::power().boxed()),
            ];
            for (name, check) in checks {
                let tried = TimeLimit::new(CHECK_TIME_MAX).wait(check).await;
                results.push((
                    name,
                    tried.unwrap_or_else(|| Err("it did not end within three minutes".into())),
                ));
            }
            library.close().await;
            forget_device(library.core().device());
        }
        (opened, _) => results.extend(opened.err().map(|error| ("library", Err(error)))),
    }
    let private = Private::new(
        layout.as_ref(),
        temporary.as_ref().ok().map(tempfile::TempDir::path),
    );
    let findings = results.into_iter().map(|(check, tried)| {
        let (outcome, detail) = tried.unwrap_or_else(|error| (Outcome::Failed, error.to_string()));
        Finding {
            check,
            outcome,
            detail: private.remove_from(detail),
        }
    });
    Report {
        findings: findings.collect(),
    }
}

/// It listens only on loopback, so it announces nothing, and no firewall asks a question.
async fn open_library(root: PathBuf) -> Tried<Library> {
    let names = Founding {
        household: "Test".to_owned(),
        device: "Test".to_owned(),
    };
    let folder = root.clone();
    spawn_blocking(move || founding::found(&folder, &names)).await??;
    let options = NetworkOptions {
        listener: Some(TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?),
        ..NetworkOptions::default()
    };
    Ok(Library::open_reporting(&root, Some(options), &Reporter::default()).await?)
}

/// Deletes the small files that each device keeps outside its library.
fn forget_device(device: DeviceId) {
    let entries = folder_marks()
        .into_iter()
        .flat_map(fs::read_dir)
        .flatten()
        .flatten();
    let device = device.to_string();
    for entry in entries.filter(|entry| entry.file_name().to_string_lossy().starts_with(&device)) {
        // A file that stays only takes a few bytes.
        let _ = files::remove_file(entry.path());
    }
}

impl Report {
    /// Whether something that should work does not.
    pub fn has_failure(&self) -> bool {
        self.findings
            .iter()
            .any(|finding| finding.outcome == Outcome::Failed)
    }

    /// Writes [`Report::text`] to a new file, or over an earlier report. A mistyped name must not destroy a photo.
    ///
    /// # Errors
    /// Another file has that name, or the folder cannot be written.
    pub fn save(&self, path: &Path) -> io::Result<()> {
        let mut start = Vec::new();
        match fs::File::open(path) {
            Ok(file) if file.metadata()?.is_file() => {
                file.take(TITLE.len() as u64).read_to_end(&mut start)?
            }
            _ => 0,
        };
        if !start.is_empty() && start != TITLE.as_bytes() {
            return Err(io::Error::new(
                io::ErrorKind::AlreadyExists,
                "another file has this name",
            ));
        }
        fs::write(path, self.text())
    }

    /// The content of the file that people send.
    pub fn text(&self) -> String {
        let (version, system, processor) = (
            env!("CARGO_PKG_VERSION"),
            env::consts::OS,
            env::consts::ARCH,
        );
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let today = kinfolio_environment::now().strftime("%F");
        let mut text =
            format!("{TITLE} {version} on {system} ({processor}, {cores} cores), {today}\n\n");
        for Finding {
            check,
            outcome,
            detail,
        } in &self.findings
        {
            let outcome = match outcome {
                Outcome::Works => "works",
                Outcome::Limited => "limited",
                Outcome::Failed => "FAILED",
            };
            let _ = writeln!(text, "{check:10}{outcome:9}{detail}");
        }
        text
    }
}

/// The folders whose names may tell who the family is, each with the words that stand for it.
struct Private(Vec<(String, &'static str)>);

impl Private {
    fn new(layout: Option<&Layout>, temporary: Option<&Path>) -> Self {
        let program = env::current_exe()
            .ok()
            .and_then(|path| Some(path.parent()?.to_owned()));
        let named = |name| variable(name).map(PathBuf::from);
        Self::of([
            (temporary.map(Path::to_owned), "<temporary library>"),
            (Some(env::temp_dir()), "<temporary files>"),
            (layout.map(|layout| layout.root().to_owned()), "<library>"),
            (named("KINFOLIO_MODELS"), "<models>"),
            (program, "<program>"),
            (folder_marks(), "<state>"),
            (env::home_dir(), "<home>"),
        ])
    }

    fn of(folders: impl IntoIterator<Item = (Option<PathBuf>, &'static str)>) -> Self {
        let mut all = Vec::new();
        for (folder, label) in folders {
            let forms = folder
                .iter()
                .flat_map(|folder| [Some(folder.clone()), fs::canonicalize(folder).ok()]);
            // The root of a disk tells nothing, and is a part of every path.
            let forms = forms.flatten().filter(|form| form.parent().is_some());
            all.extend(forms.map(|form| (form.display().to_string(), label)));
        }
        // A library is inside the home folder, and its own name must go too.
        all.sort_by_key(|(path, _)| Reverse(path.len()));
        Self(all)
    }

    fn remove_from(&self, text: String) -> String {
        self.0
            .iter()
            .fold(text, |text, (path, label)| text.replace(path, label))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_paths_of_the_family_are_removed_from_an_error() {
        let private = Private::of([
            (Some("/home/Anna Maria".into()), "<home>"),
            (Some("/home/Anna Maria/The Millers".into()), "<library>"),
            (Some("/".into()), "<program>"),
        ]);
        let error = "/home/Anna Maria/The Millers/models/a.onnx cannot be used: /home/Anna Maria/.cache is full";
        assert_eq!(
            private.remove_from(error.to_owned()),
            "<library>/models/a.onnx cannot be used: <home>/.cache is full"
        );
    }
}
