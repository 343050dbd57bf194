//! The status line with its advice, as the crate `status` has decided it.

mod sentences;

use serde::{Deserialize, Serialize};

pub use sentences::{Advice, AdviceId, Sentence, SentenceId};

/// How urgent a status is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum Tone {
    /// No photo is at risk, and there is nothing to do.
    Good,
    /// It resolves itself, or once a PC is turned on or a disk is connected as usual.
    #[default]
    Waiting,
    /// Somebody should act before anything is lost.
    Warning,
    /// Somebody has to act, and is notified.
    Trouble,
}

/// The status in a few words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Summary {
    /// How urgent it is.
    pub tone: Tone,
    /// The status line. The first sentence says whether any photo is at risk.
    pub sentences: Vec<Sentence>,
    /// What to do about it. Absent if there is nothing to do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub advice: Option<Advice>,
    /// The photos that are not safe, the worst first.
    pub risks: Vec<Risk>,
    /// Whether the line and its advice are those of the first risk, which then need not be shown again.
    pub tells_risk: bool,
}

/// Photos that are not safe.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Risk {
    /// Which photos.
    pub kind: RiskKind,
    /// `waiting` while a copy is being made, or new photos wait for a PC or disk that is away.
    pub tone: Tone,
    /// How many they are, and where.
    pub sentence: Sentence,
    /// What gives them a second copy.
    pub advice: Advice,
    /// Whether that copy is being made now.
    pub copying: bool,
    /// What to do with the backup, if that helps.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub remedy: Option<Remedy>,
}

/// What is wrong with the photos of a risk. `is:` with this value finds them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "kebab-case")]
pub enum RiskKind {
    /// They have no copy.
    Lost,
    /// They have no second copy.
    OnlyCopy,
}

/// What to do with the backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum Remedy {
    /// There is none yet.
    SetUp,
    /// It is on the disk of the photos, or may be.
    Move,
    /// It has a problem.
    Show,
}
