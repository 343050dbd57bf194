//! Files that have gone bad in people's folders.

use kinfolio_library::damage::{Damage, Report};
use serde::{Deserialize, Serialize};

/// Most files that are named for one folder.
const NAMED_MAX: usize = 20;

/// Most folders that the status names.
const FOLDERS_MAX: usize = 3;

/// What the status says about the damaged files on this device.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DamageSummary {
    /// Their number in all folders.
    pub files: u64,
    /// The name of their folder. If there are several, it has the first three names, with commas between them.
    pub folder: String,
    /// Whether one folder has so many that this can be ransomware or a failing disk.
    pub many: bool,
}

/// The folders of this device that have damaged files.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DamagedFolders {
    /// The one with the most is first.
    pub folders: Vec<DamagedFolder>,
}

/// A folder with damaged files. They were not imported.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DamagedFolder {
    /// Its path.
    pub path: String,
    /// The number of the damaged files.
    pub files: u64,
    /// The paths of the first 20 in that folder. Those of hidden and trashed photos are left out.
    pub names: Vec<String>,
    /// For how many of them the good file can be written to a folder.
    pub good: u64,
    /// For how many no good file is left. The photos of the remaining ones are hidden or in the trash.
    pub lost: u64,
    /// Whether they are so many that this can be ransomware or a failing disk.
    pub many: bool,
    /// Whether Kinfolio has stopped following the folder.
    pub stopped: bool,
}

/// Where the good files of a folder are written.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct GoodFilesWanted {
    /// The path of the folder with the damaged files.
    pub folder: String,
    /// The absolute path of the folder to write to. No file in it is replaced.
    pub to: String,
}

/// The report that a person has dealt with.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct DamageDismissed {
    /// The path of its folder.
    pub folder: String,
}

impl DamageSummary {
    /// `None` without any report.
    pub fn of(reports: &[Report]) -> Option<Self> {
        let name = |report: &Report| {
            let folder = &report.folder;
            folder
                .file_name()
                .unwrap_or(folder.as_os_str())
                .to_string_lossy()
                .into_owned()
        };
        let mut names = Vec::from_iter(reports.iter().take(FOLDERS_MAX).map(name));
        names.extend((reports.len() > FOLDERS_MAX).then(|| "…".to_owned()));
        (!reports.is_empty()).then(|| Self {
            files: reports.iter().map(|one| one.files.len() as u64).sum(),
            folder: names.join(", "),
            many: reports.iter().any(Report::is_many),
        })
    }
}

impl From<Damage> for DamagedFolder {
    fn from(
        Damage {
            report,
            good,
            lost,
            named,
        }: Damage,
    ) -> Self {
        let inside = named
            .iter()
            .take(NAMED_MAX)
            .map(|path| path.strip_prefix(&report.folder).unwrap_or(path));
        Self {
            path: report.folder.to_string_lossy().into_owned(),
            files: report.files.len() as u64,
            names: inside
                .map(|path| path.to_string_lossy().into_owned())
                .collect(),
            good: good.len() as u64,
            lost,
            many: report.is_many(),
            stopped: report.is_stopped,
        }
    }
}
