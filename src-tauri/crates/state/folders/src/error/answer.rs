//! The reasons for which a person's answer about a missing folder in place is refused. Each text says what to do
//! instead.

/// Why an answer is refused.
#[derive(Debug, thiserror::Error)]
pub enum AnswerError {
    /// No such folder is listed.
    #[error(
        "this device has no folder in place called “{0}”: `kinfolio in-place` lists its folders"
    )]
    Unknown(String),
    /// The chosen path is not a folder, does not answer, or is inside the library.
    #[error(
        "{0} is not a folder that answers, or it is a part of the library: choose another folder"
    )]
    NotAFolder(String),
    /// The chosen folder is probably the wrong one.
    #[error(
        "{path} has only {found} of the {sought} files that were in “{name}”, so nothing was changed: choose another folder, or add --anyway if this is the right one"
    )]
    TooFew {
        /// The chosen folder.
        path: String,
        /// The name of the missing folder.
        name: String,
        /// The number of files that the chosen folder has.
        found: usize,
        /// The files that were looked for.
        sought: usize,
    },
    /// The folder into which the files would be written has other files.
    #[error(
        "{0} exists and has files in it, and Kinfolio writes only into a new folder: choose another place"
    )]
    Taken(String),
    /// The chosen disk has too little free space.
    #[error(
        "the photos need {} MB with some room to spare, and {path} has only {} MB free: choose a place on a larger disk",
        needed.div_ceil(1_000_000),
        free / 1_000_000
    )]
    NoRoom {
        /// The chosen place.
        path: String,
        /// The bytes that the files need.
        needed: u64,
        /// The bytes that are free.
        free: u64,
    },
    /// No missing file is available from a backup or another device.
    #[error(
        "no file of “{0}” is missing that a backup or another device has, so nothing was written"
    )]
    NothingToGet(String),
}
