//! Parses the files that describe a photo: its XMP sidecar and Google Takeout's JSON. The caller finds and reads them.

use bytes::Bytes;
use kinfolio_messages::MessageText;

use crate::containers::movie::Movie;
use crate::details::{Account, DetailSources, LibraryEntry};
use crate::messages;
use crate::taken::Evidence;
use crate::takeout::{self, JsonKind};
use crate::xmp::{self, packed};

/// The content of the files that describe one photo.
#[derive(Clone, Debug, Default)]
pub struct SidecarDetails {
    /// The details from them, without those from the photo's own file.
    pub details: DetailSources,
    /// Those of the XMP sidecar alone, if there is one that can be read.
    pub xmp: Option<Account>,
    /// Warnings about files that could not be read, for the user.
    pub warnings: Vec<kinfolio_messages::Message>,
    /// The whole XMP sidecar, packed.
    pub kept: Option<Bytes>,
    /// What the camera has written about the video.
    pub recorded: Movie,
    /// What another program's library says about the other files of the photo.
    pub grouping: kinfolio_metadata::Grouping,
    /// Whether an export's list about the photo or its album is among the files. Google's Locked Folder is no album.
    pub is_listed: bool,
}

impl SidecarDetails {
    /// Adds what another program's database says. That is newer than the sidecars which the program has written.
    pub fn with(mut self, entry: Option<&LibraryEntry>) -> SidecarDetails {
        if let Some(entry) = entry {
            self.details.sidecar = entry.account().or(self.details.sidecar);
            self.details.takeout.created = entry.dated_ms.map(Evidence::Instant);
            self.is_listed |= entry.is_listed;
            self.grouping = entry.grouping.clone();
        }
        self
    }

    /// Parses the sidecars of the upload `name`: XMP, Takeout's JSON about the photo or its album, and the details from
    /// an export.
    pub fn sent(name: &str, texts: &[Bytes]) -> SidecarDetails {
        let mut read = SidecarDetails::default();
        let mut albums = Vec::new();
        let mut entry = None;
        for text in texts {
            if let Some(sent) = LibraryEntry::from_sidecar(text) {
                entry = Some(sent);
                continue;
            }
            if takeout::kind(text) == JsonKind::Other
                && let Some(title) = takeout::album(text, true)
            {
                albums.push(title);
                continue;
            }
            let begins = text.strip_prefix(b"\xef\xbb\xbf").unwrap_or(text);
            match begins.trim_ascii_start().first() {
                Some(b'{') => read.add_json(name, Ok(text.to_vec())),
                _ => read.add_xmp(name, Ok(text.to_vec())),
            }
        }
        read.is_listed |= !albums.is_empty();
        read.details.takeout.albums.extend(albums);
        read.with(entry.as_ref())
    }

    /// Adds the XMP sidecar with this name, or a warning if it cannot be used.
    pub fn add_xmp(&mut self, name: &str, bytes: Result<Vec<u8>, String>) {
        match bytes.as_deref().map(packed::pack) {
            Ok(Ok(packed)) => self.kept = Some(packed),
            Ok(Err(size)) => {
                let size = size >> 10;
                let limit = packed::PACKED_MAX >> 10;
                let told = messages::SIDECAR_NOT_KEPT.with("name", name);
                self.warnings
                    .push(told.with("size", size).with("limit", limit));
            }
            Err(_) => {}
        }
        let may_hide = mentions(&bytes, "kinfolio:Hidden");
        match bytes.and_then(|bytes| xmp::read(&bytes)) {
            Ok(account) => {
                self.details.sidecar = self.checked(name, account);
                self.xmp = Some(self.details.sidecar.clone());
            }
            Err(error) => self.miss(messages::SIDECAR_UNUSED, name, error, may_hide),
        }
    }

    /// Adds a further XMP sidecar, whose values count where the first has none.
    pub fn add_second_xmp(&mut self, name: &str, bytes: Result<Vec<u8>, String>) {
        let mut second = SidecarDetails::default();
        second.add_xmp(name, bytes);
        self.warnings.extend(second.warnings);
        self.details.sidecar = std::mem::take(&mut self.details.sidecar).or(second.details.sidecar);
        if second.xmp.is_some() {
            self.xmp = Some(self.details.sidecar.clone());
        }
    }

    /// Adds the album of the photo's folder and Picasa's notes. Call it after [`Self::add_json`], which replaces them.
    pub fn add_folder(&mut self, album: Option<&str>, picasa: Option<&Account>) {
        self.is_listed |= album.is_some();
        self.details.takeout.albums.extend(album.map(str::to_owned));
        if let Some(notes) = picasa {
            self.details.takeout = std::mem::take(&mut self.details.takeout).or(notes.clone());
            self.details
                .takeout
                .picasa_caption
                .clone_from(&notes.caption);
        }
    }

    /// Adds Takeout's JSON with this name, or a warning if it cannot be used.
    pub fn add_json(&mut self, name: &str, bytes: Result<Vec<u8>, String>) {
        let may_hide = mentions(&bytes, "inLockedFolder");
        match bytes.and_then(|bytes| takeout::photo(&bytes)) {
            Ok(account) => {
                self.is_listed |= account.is_some();
                self.details.takeout = self.checked(name, account.unwrap_or_default());
            }
            Err(error) => self.miss(messages::TAKEOUT_UNUSED, name, error, may_hide),
        }
    }

    fn checked(&mut self, name: &str, account: Account) -> Account {
        if account.is_position_unreadable && account.position.is_none() {
            self.warnings
                .push(messages::POSITION_UNREADABLE.with("name", name));
        }
        account
    }

    fn miss(&mut self, sentence: MessageText, name: &str, error: String, may_hide: bool) {
        self.warnings
            .push(sentence.with("name", name).with("error", error));
        if may_hide {
            self.details.sidecar = std::mem::take(&mut self.details.sidecar).in_doubt();
            self.warnings.push(messages::HIDDEN_IN_DOUBT.into());
        }
    }
}

fn mentions(sidecar: &Result<Vec<u8>, String>, word: &str) -> bool {
    sidecar
        .as_ref()
        .is_ok_and(|bytes| memchr::memmem::find(bytes, word.as_bytes()).is_some())
}
