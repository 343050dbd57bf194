//! The sentences that a summary can have. The app and `kinfolio status` have the words for them.

use serde::{Deserialize, Serialize};

/// A sentence of the status line, with its values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Sentence {
    /// Which one. Later versions may have others.
    pub id: SentenceId,
    /// Its number or percentage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub count: Option<u64>,
    /// The device, disk or folder that it names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub name: Option<String>,
    /// The parts of its subject, such as "5 photos" and "2 other files".
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "openapi", schema(no_recursion))]
    pub what: Vec<Sentence>,
}

/// Identifies a sentence of the status line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "`ui/src/i18n/desktop` has the text of each")]
pub enum SentenceId {
    // The first sentence is one of these, unless the library has no photos.
    Empty,
    Counting,
    Safe,
    BackedUp,
    InFolders,
    InBackup,
    NotSafe,
    Unsure,
    Lost,
    OnlyHere,
    OnlyOn,
    OneCopy,
    OnlyInFolders,
    AllOnlyInFolders,
    // The parts of a subject.
    AllPhotos,
    Photos,
    Files,
    OtherFiles,
    // What else is going on.
    Saving,
    ChangesWait,
    ChangesWaitForAll,
    CatchingUp,
    Indexing,
    Downloading,
    Paused,
    Restored,
    ReadOnly,
    Update,
    UpdateOther,
    Repairing,
    Copied,
    Superseded,
    Removed,
    Disagree,
    LeftOut,
    Damage,
    FileLost,
    Stolen,
    OldKey,
    OldPassword,
    OldKeyAndPassword,
    AccessPaused,
    LinksToClean,
    Decide,
    Deleted,
    NewVersions,
    NewDisk,
    BackingUp,
    CheckingBackup,
    CheckBackup,
    DiskAway,
    DiskAwayBehind,
    ConnectDisk,
    ConnectOtherDisk,
    TurnOn,
    FoldersMissing,
    FoldersOverdue,
    FoldersTrouble,
    FoldersComing,
    FoldersAway,
    Metered,
    KeepingAwake,
}

impl From<SentenceId> for Sentence {
    fn from(id: SentenceId) -> Self {
        Self {
            id,
            count: None,
            name: None,
            what: Vec::new(),
        }
    }
}

impl SentenceId {
    /// The sentence with this number.
    pub fn counting(self, count: u64) -> Sentence {
        Sentence {
            count: Some(count),
            ..self.into()
        }
    }

    /// The sentence about the device, disk or folder with this name.
    pub fn naming(self, name: &str) -> Sentence {
        Sentence {
            name: Some(name.to_owned()),
            ..self.into()
        }
    }
}

/// What a person can do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema), schema(as = StatusAdvice))]
pub struct Advice {
    /// Which one. Later versions may have others.
    pub id: AdviceId,
    /// The device that it names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub name: Option<String>,
    /// When the device or backup that it asks for was last seen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub seen_at: Option<String>,
}

/// Identifies a piece of advice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "`ui/src/i18n/desktop` has the text of each")]
pub enum AdviceId {
    Lost,
    Update,
    UpdateOther,
    CatchingUp,
    Repairing,
    Copied,
    Superseded,
    Removed,
    Disagree,
    LeftOut,
    ReadOnly,
    Stolen,
    OldSecrets,
    AccessPaused,
    LinksToClean,
    MuchDamage,
    NewVersions,
    NewDisk,
    DeviceOverdue,
    DiskOverdue,
    CloudOverdue,
    FoldersMissing,
    FoldersOverdue,
    FoldersTrouble,
    FoldersComing,
    SetUp,
    SetUpOrTurnOn,
    TurnOn,
    WaitForDevice,
    WaitForDisk,
    ConnectDisk,
    Repair,
    SameDisk,
    UnknownDisk,
    KeepOriginals,
    Resume,
    CopyingToDevice,
    CopyingToBackup,
    SetUpForFolders,
    BackingUpFolders,
    FoldersAndOnePc,
    FoldersAndOtherPc,
    AwaitFolder,
    Metered,
}

impl From<AdviceId> for Advice {
    fn from(id: AdviceId) -> Self {
        Self {
            id,
            name: None,
            seen_at: None,
        }
    }
}

impl AdviceId {
    /// The advice about the device, disk or folder with this name.
    pub fn naming(self, name: &str) -> Advice {
        Advice {
            name: Some(name.to_owned()),
            ..self.into()
        }
    }
}
