//! The warnings and differences on the receipt of an import.

use kinfolio_catalog::FileHash;
use kinfolio_messages::Message;

/// What a receipt says about a file that the library has.
#[derive(Clone, Debug)]
pub struct Remark {
    /// The file's photo. Only a caller who may see that photo gets the remark, because it can quote a caption.
    pub photo: FileHash,
    /// The escaped path of the file.
    pub path: String,
    /// The warnings, or the differences.
    pub messages: Vec<Message>,
}
