//! What an import finds out about the files that one belongs together with.
//!
//! It is recorded and not worked out again. So a later version can learn more names without joining files that people
//! have since put into different albums.

use serde::{Deserialize, Serialize};

/// Texts are empty where nothing is known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grouping {
    /// The photo's id in the library of another program. All its files have the same one.
    pub asset: String,
    /// The id of its burst there.
    pub burst: String,
    /// The name that the photo's files have in common, in lower case and without an extension.
    pub stem: String,
    /// Which of these files it is.
    pub variant: Variant,
}

/// Which of a photo's files one is. Of two files of the same kind, the one that comes first here is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Variant {
    /// A copy that another program has edited.
    Edited,
    /// The photo or video itself.
    #[default]
    Plain,
    /// A further version, such as a portrait without its blurred background.
    Spare,
    /// The back of a scanned print, or the menu of a DVD.
    Extra,
    /// Another program's data about photos. It is stored, but never shown on its own.
    Notes,
}
