//! The kinds of recognition. Devices store and exchange them, so their order is a format.

use serde::{Deserialize, Serialize};

/// A kind of recognition, with models of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Job {
    /// Finds and compares faces.
    Faces,
    /// Names things, and compares pictures.
    Things,
    /// Reads text.
    Text,
    /// Compares pictures with descriptions.
    Scenes,
}

impl Job {
    /// All of them.
    pub const ALL: [Job; 4] = [Job::Faces, Job::Things, Job::Text, Job::Scenes];

    /// The name of its folder of models, and its name in the API.
    pub fn name(self) -> &'static str {
        match self {
            Job::Faces => "faces",
            Job::Things => "things",
            Job::Text => "text",
            Job::Scenes => "scenes",
        }
    }

    /// Whether it also looks at videos.
    pub fn takes_videos(self) -> bool {
        matches!(self, Job::Faces | Job::Scenes)
    }
}
