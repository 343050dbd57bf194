//! Checks of folders, and the complete lists of imports and checks.

use kinfolio_library::check::{Check, Verdict};
use serde::{Deserialize, Serialize};

use super::import::{ImportState, Rejected};
use super::safety::AbsentBody;

/// What to check.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct CheckBody {
    /// Files, folders and archives, as for an import.
    pub paths: Vec<String>,
}

/// Progress and result of a check.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct CheckJob {
    /// Sixteen hex digits.
    pub id: String,
    /// Its current state.
    pub state: ImportState,
    /// The number of files so far. Each is in one of the lists.
    pub found: u64,
    /// Whether it is done, has found files, and all of them are safe or left out.
    pub all_safe: bool,
    /// Whether it is done, some files are safe, and all others are left out or could not be checked (`rejected`).
    #[serde(default)]
    pub rest_safe: bool,
    /// Once it has ended: the devices and backup disks that could not be looked at, and that decide whether some file
    /// is safe.
    #[serde(default)]
    pub absent: Vec<AbsentBody>,
    /// The worst first.
    pub lists: Vec<CheckedFiles>,
}

/// The files with one verdict.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct CheckedFiles {
    /// The verdict.
    pub name: ListName,
    /// Their number.
    pub count: u64,
    /// The first thousand, once the check has ended.
    pub files: Vec<Rejected>,
}

/// A list of a check. An import has `rejected` and `left_out`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum ListName {
    /// The household has no good copy of these files.
    NotInLibrary,
    /// They could not be read.
    Rejected,
    /// The household has one copy.
    OneCopy,
    /// Their photos are in the trash.
    Trashed,
    /// An import leaves them out or only reads them.
    LeftOut,
    /// The household has a second copy.
    Safe,
}

/// Each list of a check, with the verdict of its files.
pub const VERDICTS: [(ListName, Verdict); 6] = [
    (ListName::NotInLibrary, Verdict::Missing),
    (ListName::Rejected, Verdict::Failed),
    (ListName::OneCopy, Verdict::OneCopy),
    (ListName::Trashed, Verdict::Trashed),
    (ListName::LeftOut, Verdict::LeftOut),
    (ListName::Safe, Verdict::Safe),
];

/// Which files to list, and where.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct FileListBody {
    /// The ids of imports or checks.
    pub jobs: Vec<String>,
    /// Only this list of each.
    pub list: Option<ListName>,
    /// The absolute path of a text file to write, with a path and its reason on each line.
    pub to: Option<String>,
}

impl From<Check> for CheckJob {
    fn from(check: Check) -> Self {
        let list = |(name, verdict)| {
            let list = check.files(verdict);
            CheckedFiles {
                name,
                count: list.count(),
                files: if check.state.is_over() {
                    Rejected::first_of(list)
                } else {
                    Vec::new()
                },
            }
        };
        Self {
            id: check.id.to_string(),
            state: check.state.into(),
            found: check.found(),
            all_safe: check.is_all_safe(),
            rest_safe: check.is_rest_safe(),
            absent: super::bodies(check.absent.clone()),
            lists: VERDICTS.map(list).into(),
        }
    }
}
