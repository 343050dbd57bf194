//! Finds the files that describe a photo: XMP sidecars, Google Takeout's JSON and Picasa's notes in the same folder,
//! and JSON files in other archives of a Takeout.
//!
//! `pipeline/walk.rs` makes one [`Listing`] for each folder, and gets the [`DescribingFiles`] of each photo from it. A
//! file that is *assigned* to a photo is read with that photo, and is not imported itself. Every other file is imported
//! like any file, so nothing is lost: `a.xmp` without an `a.jpg` is kept.

mod auxiliary_files;
pub(crate) mod by_name;
mod files;
mod takeout_parts;

use std::cell::RefCell;
use std::collections::{HashMap, HashSet};
use std::ffi::{OsStr, OsString};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_common::limits::{SIDECAR_BYTES_MAX, TAKEOUT_JSON_BYTES_MAX};
use kinfolio_formats::containers::other_video;
use kinfolio_formats::details::{Account, LibraryEntry};
use kinfolio_formats::names::escaped;
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_formats::takeout::{self, JsonKind, names};
use kinfolio_formats::{messages, picasa};

use crate::paths::read_bounded;
use crate::picasa_hiding::PicasaHiding;
use files::{Files, Photo, folded_name_without};
pub(crate) use takeout_parts::{TakeoutParts, is_in_takeout};

/// Maximum number of JSON files that are read to find the title of a folder's album.
const ALBUMS_MAX: usize = 16;

/// Everything outside a photo's own file that describes the photo.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct DescribingFiles {
    /// Its XMP sidecar.
    pub(crate) xmp: Option<PathBuf>,
    /// A second XMP sidecar, such as `IMG_1.xmp` beside `IMG_1.JPG.xmp`. Its values count where the first has none. It
    /// is also imported as a file, because a photo keeps only one whole sidecar.
    pub(crate) second_xmp: Option<PathBuf>,
    /// The photo's JSON file, from Google Takeout or Ente.
    pub(crate) json: Option<PathBuf>,
    /// The file in which a camera describes a video: a MOI file, or Sony's XML.
    pub(crate) of_camera: Option<PathBuf>,
    /// The title of the folder's album.
    pub(crate) album: Option<Arc<str>>,
    /// The photo's section in Picasa's file about the folder.
    pub(crate) picasa: Option<Arc<Account>>,
    /// The details from another program's database, or from a service's export.
    pub(crate) entry: Option<Box<LibraryEntry>>,
    /// A note about the file for the import's receipt.
    pub(crate) advice: Option<kinfolio_messages::Message>,
}

impl DescribingFiles {
    /// Whether nothing describes the photo.
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Reads these files. Never fails: files that cannot be read cause a warning.
    pub(crate) fn read(&self) -> SidecarDetails {
        let mut read = SidecarDetails::default();
        if let Some(path) = &self.xmp {
            let name = path.file_name().map(escaped).unwrap_or_default();
            read.add_xmp(&name, read_bounded(path, SIDECAR_BYTES_MAX as u64));
        }
        if let Some(path) = &self.second_xmp {
            let name = path.file_name().map(escaped).unwrap_or_default();
            read.add_second_xmp(&name, read_bounded(path, SIDECAR_BYTES_MAX as u64));
        }
        if let Some(path) = &self.json {
            let name = path.file_name().map(escaped).unwrap_or_default();
            read.add_json(&name, read_bounded(path, TAKEOUT_JSON_BYTES_MAX));
        }
        let of_camera = self
            .of_camera
            .as_ref()
            .and_then(|path| read_bounded(path, SIDECAR_BYTES_MAX as u64).ok());
        read.recorded = other_video::beside(&of_camera.unwrap_or_default());
        read.add_folder(self.album.as_deref(), self.picasa.as_deref());
        read.with(self.entry.as_deref())
    }
}

/// The photos and videos in a folder that have XMP sidecars, each with its one or two sidecars.
pub fn xmp_sidecars(dir: &Path) -> Vec<(PathBuf, Vec<PathBuf>)> {
    let is_xmp = |entry: fs::DirEntry| {
        let ending = Path::new(&entry.file_name())
            .extension()
            .map(OsStr::to_owned);
        ending.is_some_and(|ending| ending.eq_ignore_ascii_case("xmp"))
    };
    // Most folders have no sidecars, and pairing names takes longer than this quick look.
    if !fs::read_dir(dir)
        .into_iter()
        .flatten()
        .flatten()
        .any(is_xmp)
    {
        return Vec::new();
    }
    let files = Files::in_folder(dir);
    let photos = files.sidecars().into_iter();
    photos
        .filter_map(|(photo, first, second)| {
            Some((
                photo.path.clone(),
                [first?].into_iter().chain(second).collect(),
            ))
        })
        .collect()
}

/// The result of pairing the files of one folder: which files describe or belong to which photo.
#[derive(Debug, Default)]
pub(crate) struct Listing {
    dir: PathBuf,
    /// The sidecar and the JSON of each photo that has one.
    sidecars: HashMap<OsString, Sidecars>,
    /// Sidecars and JSON files that describe photos.
    describing: HashSet<PathBuf>,
    /// The JSON about the album whose photos are in this folder.
    album_json: Option<PathBuf>,
    /// The title of that album.
    album: Option<Arc<str>>,
    /// Picasa's notes about each photo, by its normalised name.
    picasa: HashMap<String, Arc<Account>>,
    /// Whether Picasa's notes were left out because they exceed a limit.
    is_picasa_too_large: bool,
    picasa_hiding: PicasaHiding,
    /// Auxiliary files that cameras and programs write for themselves, each with the video or photo that it belongs to.
    auxiliary_files: HashMap<PathBuf, PathBuf>,
    /// The file in which its camera describes a video, for each video that has one.
    of_cameras: HashMap<PathBuf, PathBuf>,
    /// The kind of each JSON file that was read, so that each is read only once.
    jsons: RefCell<HashMap<PathBuf, JsonKind>>,
}

#[derive(Debug, Default, Clone)]
struct Sidecars {
    xmp: Option<PathBuf>,
    second_xmp: Option<PathBuf>,
    json: Option<PathBuf>,
}

impl Listing {
    /// Lists a folder. If it cannot be listed, no photo has sidecars.
    pub(crate) fn of(dir: &Path) -> Self {
        let files = Files::in_folder(dir);
        let mut listing = Self {
            dir: dir.to_owned(),
            picasa_hiding: PicasaHiding::on_disk(dir),
            ..Self::default()
        };
        for (photo, xmp, second_xmp) in files.sidecars() {
            let sidecars = Sidecars {
                xmp,
                second_xmp,
                json: files.json_of(photo),
            };
            listing.add(photo.name(), sidecars);
        }
        for other in &files.others {
            let name = other.file_name().unwrap_or_default();
            let sidecars = Sidecars {
                xmp: files.sidecar_of_other(name),
                ..Sidecars::default()
            };
            listing.add(name, sidecars);
        }
        let photos = files.photos.iter().map(|photo| &photo.path);
        for path in photos.chain(&files.others) {
            if let Some(owner) = auxiliary_files::owner(&files, path) {
                listing
                    .auxiliary_files
                    .insert(path.clone(), owner.to_owned());
                if folded_name_without(path, ".xml").is_some() {
                    listing.of_cameras.insert(owner.to_owned(), path.clone());
                }
            }
        }
        for (moi, stem) in files
            .others
            .iter()
            .filter_map(|path| Some((path, folded_name_without(path, ".moi")?)))
        {
            if let Some(video) = files.with_stem(&stem).find(|photo| photo.is_movie) {
                listing
                    .auxiliary_files
                    .insert(moi.clone(), video.path.clone());
                listing.of_cameras.insert(video.path.clone(), moi.clone());
            }
        }
        for name in picasa::FILES {
            let Ok(bytes) = read_bounded(&dir.join(name), SIDECAR_BYTES_MAX as u64) else {
                continue;
            };
            let picasa_notes = picasa::read(&bytes, || picasa_contacts(dir));
            listing.is_picasa_too_large |= picasa_notes.is_none();
            listing.picasa.extend(picasa_notes.unwrap_or_default());
        }
        if !files.photos.is_empty()
            && let Some((json, title)) = album_of(&files, dir, &listing.describing)
        {
            (listing.album_json, listing.album) = (Some(json), title);
        }
        listing
    }

    /// Records the sidecars of a file. The second XMP sidecar is not marked as describing, so it is imported too.
    fn add(&mut self, photo: &OsStr, sidecars: Sidecars) {
        let both = [&sidecars.xmp, &sidecars.json];
        if both.iter().any(|sidecar| sidecar.is_some()) {
            self.describing.extend(both.into_iter().flatten().cloned());
            self.sidecars.insert(photo.to_owned(), sidecars);
        }
    }

    /// Adds the JSON files and the album that this folder's photos have in other archives of the same Takeout.
    pub(crate) fn with_takeout_parts(mut self, takeout_parts: &TakeoutParts) -> Self {
        let Some(pairing) = takeout_parts.of_folder(&self.dir) else {
            return self;
        };
        for (photo, json) in &pairing.jsons {
            let name = photo.file_name().unwrap_or_default();
            let sidecars = self.sidecars.entry(name.to_owned()).or_default();
            sidecars.json = Some(json.clone());
        }
        self.describing.extend(pairing.describing.iter().cloned());
        self.album_json = self.album_json.or_else(|| pairing.album_json.clone());
        self.album = self.album.or_else(|| pairing.album.clone());
        self
    }

    /// The path of the file with this name, spelled as the other methods expect it.
    pub(crate) fn path(&self, name: &OsStr) -> PathBuf {
        self.dir.join(name)
    }

    /// The files that describe the file with this name.
    pub(crate) fn describing_files(&self, name: &OsStr) -> DescribingFiles {
        let sidecars = self.sidecars.get(name).cloned().unwrap_or_default();
        let is_photo = Photo::at(Path::new(name)).is_some();
        let hiding = self.picasa_hiding.about(Path::new(name));
        let (entry, doubt) = hiding
            .map(|info| (Box::new(info.entry), info.advice))
            .unzip();
        let too_large = self.is_picasa_too_large && is_photo;
        DescribingFiles {
            entry,
            advice: doubt
                .flatten()
                .or(too_large.then(|| messages::PICASA_TOO_LARGE.into())),
            xmp: sidecars.xmp,
            second_xmp: sidecars.second_xmp,
            json: sidecars.json,
            of_camera: self.of_cameras.get(&self.path(name)).cloned(),
            album: self.album.clone().filter(|_| is_photo),
            picasa: self.picasa_notes(name).cloned(),
        }
    }

    /// Picasa's notes about the file with this name.
    fn picasa_notes(&self, name: &OsStr) -> Option<&Arc<Account>> {
        if self.picasa.is_empty() {
            return None;
        }
        self.picasa.get(&names::folded(&name.to_string_lossy()))
    }

    /// Whether this file describes a photo or belongs to one, so that it is not imported itself. A JSON file whose name
    /// fits but whose content is not about a photo is not assigned, and so is imported.
    pub(crate) fn is_assigned(&self, path: &Path) -> bool {
        let is_json = || folded_name_without(path, ".json").is_some();
        self.album_json.as_deref() == Some(path)
            || self.auxiliary_files.contains_key(path)
            || (self.describing.contains(path)
                && (!is_json() || self.kind(path) != JsonKind::Other))
    }

    /// Whether the photo with this name was in the trash of Google Photos.
    pub(crate) fn is_trashed(&self, name: &OsStr) -> bool {
        let json = self
            .sidecars
            .get(name)
            .and_then(|sidecars| sidecars.json.as_ref());
        json.is_some_and(|json| self.kind(json) == JsonKind::Trashed)
    }

    fn kind(&self, json: &Path) -> JsonKind {
        if let Some(kind) = self.jsons.borrow().get(json) {
            return *kind;
        }
        let bytes = read_bounded(json, TAKEOUT_JSON_BYTES_MAX);
        let kind = bytes.map_or(JsonKind::Other, |bytes| takeout::kind(&bytes));
        self.jsons.borrow_mut().insert(json.to_owned(), kind);
        kind
    }

    /// The files that describe one of these photos or belong to one. This is for photos that are given singly, where
    /// the sidecars of the folder's other photos do not count.
    pub(crate) fn assigned_to(&self, photos: &[&OsStr]) -> HashSet<PathBuf> {
        let given: HashSet<_> = photos.iter().map(|name| self.path(name)).collect();
        let auxiliary_files = self.auxiliary_files.iter();
        let auxiliary_files = auxiliary_files.filter(|(_, owner)| given.contains(*owner));
        let mut assigned: HashSet<_> = auxiliary_files.map(|(path, _)| path.clone()).collect();
        for photo in photos {
            if let Some(Sidecars { xmp, json, .. }) = self.sidecars.get(*photo) {
                assigned.extend([xmp, json].into_iter().flatten().cloned());
            }
        }
        if photos
            .iter()
            .any(|photo| Photo::at(Path::new(photo)).is_some())
        {
            assigned.extend(self.album_json.iter().cloned());
        }
        assigned
    }
}

/// The names of the people that Picasa knows by id, from this folder, the folders above it, and Picasa's lists of
/// contacts there. The nearest folder wins.
fn picasa_contacts(dir: &Path) -> picasa::Contacts {
    let dir = std::path::absolute(dir).unwrap_or_default();
    let names = Vec::from_iter(picasa::FILES.into_iter().chain(picasa::contact_files()));
    let files = dir
        .ancestors()
        .flat_map(|above| names.iter().map(|name| above.join(name)));
    let mut contacts = picasa::Contacts::new();
    for bytes in files.filter_map(|path| read_bounded(&path, SIDECAR_BYTES_MAX as u64).ok()) {
        for (id, name) in picasa::contacts(&bytes) {
            contacts.entry(id).or_insert(name);
        }
    }
    contacts
}

/// Finds the JSON about the folder itself, and returns its path and the album's title. The title is `None` for a folder
/// such as `Photos from 2019`, which is no album. Files in `describing` belong to photos, and are skipped.
fn album_of(
    files: &Files,
    dir: &Path,
    describing: &HashSet<PathBuf>,
) -> Option<(PathBuf, Option<Arc<str>>)> {
    let jsons = files
        .jsons
        .all()
        .filter(|(_, path)| !describing.contains(*path));
    let mut candidates: Vec<(bool, &PathBuf)> = jsons
        .map(|(key, path)| (!names::is_album(key), path))
        .collect();
    // Files with the usual name of an album's JSON sort first.
    candidates.sort_unstable();
    let mut candidates = candidates.into_iter().take(ALBUMS_MAX);
    let (path, title) = candidates.find_map(|(is_other_name, path)| {
        let bytes = read_bounded(path, TAKEOUT_JSON_BYTES_MAX).ok()?;
        Some((path, takeout::album(&bytes, !is_other_name)?))
    })?;
    let folder = fs::canonicalize(dir).ok();
    let folder = folder.as_deref().and_then(Path::file_name);
    let folder = folder.map(OsStr::to_string_lossy).unwrap_or_default();
    let is_album = !names::is_year(&folder);
    Some((path.clone(), is_album.then(|| title.into())))
}
