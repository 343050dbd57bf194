//! Places for the backup. Types with credentials are never part of an answer, and have no `Debug`.

use std::path::Path;

use kinfolio_library::backup::credentials::Credentials;
use kinfolio_library::backup::setup::{self, Folder, Tested};
use serde::{Deserialize, Serialize};

/// A place for the backup.
#[derive(Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct BackupLocation {
    /// The absolute path of a folder, `s3://bucket/prefix` or `az://container/prefix`.
    pub bucket: String,
    /// Without them, this device uses those that it has.
    pub credentials: Option<CloudCredentials>,
}

/// What opens a cloud.
#[derive(Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct CloudCredentials {
    /// The access key id of S3, or the storage account of Azure.
    account: String,
    /// The secret access key of S3; an account key or a SAS token of Azure.
    secret: String,
    /// The server of another provider than Amazon or Microsoft. It needs TLS, unless it begins with `http://`.
    #[serde(default)]
    endpoint: String,
    /// The region of S3.
    #[serde(default)]
    region: String,
}

/// What a test has found.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BackupTested {
    /// Whether a backup is there, of any household.
    has_backup: bool,
    /// Whether the store can vote. Always `false` after a test that only reads.
    can_vote: bool,
    /// What the cloud does that people should know. Left out if there is nothing, and after a test that only reads.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    remarks: Vec<super::remark::RemarkBody>,
}

/// What a backup's folder shares its physical disk with. It is then no second copy of those photos.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum SharedDisk {
    /// The library.
    Library,
    /// A folder in place.
    Folders,
    /// The system cannot tell.
    Unknown,
}

impl From<setup::SharedDisk> for SharedDisk {
    fn from(shared: setup::SharedDisk) -> Self {
        match shared {
            setup::SharedDisk::Library => Self::Library,
            setup::SharedDisk::Folders => Self::Folders,
            setup::SharedDisk::Unknown => Self::Unknown,
        }
    }
}

/// A disk or folder of this device.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BackupFolder {
    /// Its path.
    path: String,
    /// The folder above it.
    parent: Option<String>,
    /// The paths of up to 1,000 folders in it, without hidden ones.
    folders: Vec<String>,
    /// Where a backup in it is, or should go.
    backup: String,
    /// Whether one is there, of any household.
    has_backup: bool,
    /// The free space.
    free_bytes: u64,
    /// Whether the library is on the same physical disk.
    on_library_disk: bool,
    /// What a backup there would share its disk with. Left out if nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shared_disk: Option<SharedDisk>,
}

impl From<CloudCredentials> for Credentials {
    fn from(body: CloudCredentials) -> Self {
        Self {
            account: body.account,
            secret: body.secret,
            endpoint: body.endpoint,
            region: body.region,
        }
    }
}

impl From<Tested> for BackupTested {
    fn from(tested: Tested) -> Self {
        Self {
            has_backup: tested.has_backup,
            can_vote: tested.can_vote,
            remarks: tested.remarks.into_iter().map(Into::into).collect(),
        }
    }
}

impl From<Folder> for BackupFolder {
    fn from(folder: Folder) -> Self {
        let text = |path: &Path| path.display().to_string();
        Self {
            path: text(&folder.path),
            parent: folder.path.parent().map(text),
            folders: folder.folders.iter().map(|path| text(path)).collect(),
            backup: text(&folder.backup),
            has_backup: folder.has_backup,
            free_bytes: folder.free_bytes,
            on_library_disk: folder.shared_disk == Some(setup::SharedDisk::Library),
            shared_disk: folder.shared_disk.map(Into::into),
        }
    }
}
