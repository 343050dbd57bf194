//! The id of a photo.

use kinfolio_common::hex_id;

hex_id!(
    /// A photo or any other stored file: the SHA-256 of its original.
    FileHash, 32, "a photo id"
);

impl FileHash {
    /// The path of its file below a folder of originals or previews: `aa/bb/<hex>`.
    pub fn key(&self) -> String {
        let hex = self.to_string();
        format!("{}/{}/{hex}", &hex[0..2], &hex[2..4])
    }
}
