//! Updates the files of one folder that is kept up to date. The worker in `updated.rs` calls [`Tree::step`] until no
//! changed photo is waiting.
//!
//! Two rules keep it from losing a photo. When a photo moves to another path, for example after its date was corrected,
//! the original is written there before the old file is deleted. And the file of a hidden or trashed photo is deleted
//! only if the library still has a good copy, because the folder may hold the last one.
//!
//! The *list* ([`OwnFiles`]) records which files in the folder this device has written, and only those are ever
//! deleted. A listed file of a purged photo is deleted, because people have deleted that photo for good. But when a
//! damaged list is rebuilt, the files of purged photos are not listed again, and so they stay.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use futures_util::TryStreamExt;
use kinfolio_catalog::{DeviceId, FileHash, PhotoFile, Role, View};
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::Result;
use kinfolio_core::reading::cache_invalidation::Position;
use kinfolio_formats::hash::Hash;
use kinfolio_messages::Trouble;
use kinfolio_stores::original_check::inspect;
use parking_lot::Mutex;

use super::own_files::OwnFiles;
use super::{Folder, Status};
use crate::details::{Details, sidecar_path};
use crate::disk::{set_time, write_error};
use crate::names::Names;
use crate::temporary_file::TemporaryFile;
use crate::{ExportError, ExportId, Exporter, Purpose, Template, exported_file, messages};

/// The most photos that one step updates.
const PHOTOS_PER_STEP: usize = 32;

/// The state of one updated folder between steps.
pub(super) struct Tree {
    root: PathBuf,
    template: Template,
    own: Arc<Mutex<OwnFiles>>,
    /// How far the changes of the catalogue have been read.
    position: Position,
    /// Whether the library had hidden photos at `position`.
    had_hidden: bool,
    /// The files that have changed, and are not updated yet.
    waiting: BTreeSet<FileHash>,
    /// The files whose update has failed, until [`Tree::retry`].
    failed: BTreeMap<FileHash, Trouble>,
    /// The sidecars that lack a change of their photo, but must not be replaced, because somebody else wrote or changed
    /// them.
    outdated_sidecars: BTreeMap<FileHash, PathBuf>,
}

impl Tree {
    fn open(exporter: &Exporter, view: &View, folder: Folder) -> Result<Self> {
        let template = folder.template.parse().map_err(ExportError::from)?;
        let full_view = exporter.projection().view();
        let belongs = |id, path: &Path| belongs_at(&full_view, &template, id, path);
        let former = former_devices(exporter, view)?;
        let own = OwnFiles::open(&folder.path, exporter.device(), &former, &belongs)?;
        Ok(Self {
            root: folder.path,
            template,
            own: Arc::new(own.into()),
            position: Position::default(),
            had_hidden: false,
            waiting: BTreeSet::new(),
            failed: BTreeMap::new(),
            outdated_sidecars: BTreeMap::new(),
        })
    }

    /// Collects the changes in the catalogue, and updates the next few photos. `known` is the state from the last step.
    /// Without it, or if the disk has changed, the folder is opened again and all photos are compared.
    pub(super) async fn step(
        known: Option<Self>,
        exporter: &Exporter,
        folder: &Folder,
    ) -> Result<Self> {
        let owned_exporter = exporter.clone();
        let folder = folder.clone();
        let collect_changes = exporter.read(move |view| {
            let mut tree = match known.filter(|tree| tree.own.lock().expect_disk().is_ok()) {
                Some(tree) => tree,
                None => Self::open(&owned_exporter, view, folder)?,
            };
            // Archives and other programs' catalogues may contain a hidden photo, so they are withheld while the
            // library has any. Their own records do not change then, so all photos are compared again.
            let has_hidden = view.withholds_any()?;
            if std::mem::replace(&mut tree.had_hidden, has_hidden) != has_hidden {
                tree.position = Position::default();
            }
            let changed = tree.position.changes(&owned_exporter, view)?;
            tree.waiting.extend(changed.files);
            // The list of written files may have photos that the catalogue no longer shows.
            if changed.is_all {
                tree.waiting.extend(tree.own.lock().photos());
            }
            tree.position = changed.next;
            // Somebody may have deleted an outdated sidecar to get a new one.
            if tree.waiting.is_empty() {
                let deleted = tree.outdated_sidecars.iter();
                let deleted = deleted.filter(|(_, path)| path.symlink_metadata().is_err());
                tree.waiting.extend(deleted.map(|(id, _)| *id));
            }
            Ok(tree)
        });
        let mut tree = collect_changes.await?;
        for _ in 0..PHOTOS_PER_STEP {
            if let Some(id) = tree.waiting.pop_first()
                && let Err(error) = tree.update(exporter, id).await
            {
                tree.failed.insert(id, Trouble::from(&error));
            }
        }
        Ok(tree)
    }

    /// Queues the failed files again.
    pub(super) fn retry(&mut self) {
        self.waiting
            .extend(std::mem::take(&mut self.failed).into_keys());
    }

    pub(super) fn has_more(&self) -> bool {
        !self.waiting.is_empty()
    }

    pub(super) fn status(&self) -> Status {
        let outdated_sidecars = self.outdated_sidecars.values().next().map(|path| {
            messages::FOREIGN_SIDECAR
                .with("path", path.display())
                .into()
        });
        Status {
            waiting: (self.waiting.len() + self.failed.len() + self.outdated_sidecars.len()) as u64,
            trouble: self.failed.values().next().cloned().or(outdated_sidecars),
        }
    }

    /// Updates all files of a photo together, so that a name that is taken gives them all the same suffix, such as `
    /// (2)`.
    async fn update(&mut self, exporter: &Exporter, id: FileHash) -> Result<()> {
        self.outdated_sidecars.remove(&id);
        let own = self.own.clone();
        let template = self.template.clone();
        let plan = exporter.read(move |view| {
            let mut files = view.photos(&view.files_of_photo(&id)?)?;
            files.retain(|file| !file.trashed && file.is_current());
            if let Some(first) = files.first()
                && view.withholds_content(first)?
            {
                files.clear();
            }
            Ok((paths(&files, &template, &own.lock()), files))
        });
        let (by_album, files) = plan.await?;
        // The file no longer belongs in the folder, for example because it is hidden, trashed or replaced by a version.
        if files.iter().all(|file| file.id != id) {
            self.release(exporter, id, |_, _| true).await?;
        }
        for (at, file) in files.into_iter().enumerate() {
            self.waiting.remove(&file.id);
            self.outdated_sidecars.remove(&file.id);
            self.write(
                exporter,
                file,
                by_album.iter().map(|paths| paths[at].clone()).collect(),
            )
            .await?;
        }
        Ok(())
    }

    /// Makes sure that a file and its current sidecar are at each of `paths`, and releases its files at all other
    /// paths.
    async fn write(
        &mut self,
        exporter: &Exporter,
        photo: PhotoFile,
        paths: Vec<PathBuf>,
    ) -> Result<()> {
        let id = photo.id;
        let is_notes = Role::of(&photo.name, photo.metadata.kind) == Role::Notes;
        let sidecar = Details::read(exporter, &photo).await?.sidecar().text;
        let copy = exported_file::make(exporter, photo, Purpose::Originals).await?;
        for path in &paths {
            if let Some((mut file, full_path)) = self.start_file(exporter, id, path, id).await? {
                let mut pieces = copy.pieces(exporter).await?;
                while let Some(piece) = pieces.try_next().await? {
                    file.write(&piece)
                        .await
                        .map_err(|error| write_error(&full_path, error))?;
                }
                file.put_new(&full_path)
                    .await
                    .map_err(|error| write_error(&full_path, error))?;
                let time = copy.file_time(exporter);
                exporter
                    .tasks()
                    .blocking(move || Ok(set_time(&full_path, time)))
                    .await?;
            }
        }
        let mut hash = Hash::default();
        hash.update(sidecar.as_bytes());
        let content = hash.id();
        let sidecars = Vec::from_iter(
            paths
                .iter()
                .filter(|_| !is_notes)
                .map(|path| sidecar_path(path)),
        );
        self.follow_case(exporter, id, [&paths[..], &sidecars].concat())
            .await?;
        // The originals are in place now, so files at old paths can go. Outdated sidecars go too, which frees their
        // paths for the new sidecars.
        let is_current = move |path: &Path, old| {
            paths
                .iter()
                .any(|wanted| wanted == path || sidecar_path(wanted) == path && old == content)
        };
        self.release(exporter, id, move |path, old| !is_current(path, old))
            .await?;
        for path in sidecars {
            if let Some((mut file, full_path)) =
                self.start_file(exporter, id, &path, content).await?
            {
                file.write(sidecar.as_bytes())
                    .await
                    .map_err(|error| write_error(&full_path, error))?;
                file.put_new(&full_path)
                    .await
                    .map_err(|error| write_error(&full_path, error))?;
                continue;
            }
            // Something is at the sidecar's path. If that is not the current sidecar, the status reports it.
            let own = self.own.clone();
            let full_path = self.root.join(&path);
            let is_current = move || Ok(own.lock().is_current(id, &path, content));
            if !exporter.tasks().blocking(is_current).await? {
                self.outdated_sidecars.insert(id, full_path);
            }
        }
        Ok(())
    }

    /// Keeps the files of a photo whose `wanted` paths have changed only in upper and lower case. A file that was
    /// imported in place is not renamed, because its path is what protects it from deletion.
    async fn follow_case(
        &self,
        exporter: &Exporter,
        photo: FileHash,
        wanted: Vec<PathBuf>,
    ) -> Result<()> {
        let own = self.own.clone();
        let root = self.root.clone();
        let in_place = exporter.stores().folders.clone();
        let follow = move || {
            let mut own = own.lock();
            for (old, content) in own.of(&photo) {
                if wanted.contains(&old) || in_place.at(&root.join(&old)).is_some() {
                    continue;
                }
                for new in &wanted {
                    own.follow_case(photo, &old, new, content)?;
                }
            }
            Ok(())
        };
        exporter.tasks().blocking(follow).await
    }

    /// Enters `path` in the list of written files, and returns a temporary file to write to, with the full path to move
    /// it to. Returns `None` if something exists at the path already.
    async fn start_file(
        &self,
        exporter: &Exporter,
        photo: FileHash,
        path: &Path,
        content: FileHash,
    ) -> Result<Option<(TemporaryFile, PathBuf)>> {
        let own = self.own.clone();
        let full_path = self.root.join(path);
        let path = path.to_owned();
        if !exporter
            .tasks()
            .blocking(move || own.lock().claim(photo, &path, content))
            .await?
        {
            return Ok(None);
        }
        // The temporary name is always the same for this device, so a crash leaves at most one file behind, and the
        // next write replaces it.
        let name = ExportId(std::array::from_fn(|at| exporter.device().0[at]));
        let file = TemporaryFile::replace(&self.root, name).await;
        Ok(Some((
            file.map_err(|error| write_error(&full_path, error))?,
            full_path,
        )))
    }

    /// Deletes the listed files of a photo for which `is_outdated` is true, given their path and their content's hash.
    ///
    /// An original stays if it may be the last good copy, and so does a file that somebody has imported in place. All
    /// files of a photo stay if the library does not know the photo, as after a restore from an older backup.
    async fn release(
        &self,
        exporter: &Exporter,
        photo: FileHash,
        is_outdated: impl Fn(&Path, FileHash) -> bool + Send + 'static,
    ) -> Result<()> {
        let own = self.own.clone();
        let with_hidden = exporter.showing_hidden(true);
        let root = self.root.clone();
        let release = move || {
            let mut own = own.lock();
            let view = with_hidden.view();
            if view.photo(&photo)?.is_none() {
                return Ok(());
            }
            for (path, content) in own
                .of(&photo)
                .into_iter()
                .filter(|(path, content)| is_outdated(path, *content))
                .filter(|(path, _)| with_hidden.stores().folders.at(&root.join(path)).is_none())
            {
                // A file whose hash is not the photo's id is a sidecar, which can always go.
                if content != photo || may_delete_original(&with_hidden, &view, photo, &path)? {
                    own.release(photo, &path, content)?;
                }
            }
            Ok(())
        };
        exporter.tasks().blocking(release).await
    }
}

/// The devices that the household has had, and that no longer keep a folder up to date for it.
fn former_devices(exporter: &Exporter, view: &View) -> Result<Vec<DeviceId>> {
    let node = exporter.node();
    let members = node.status().members;
    let is_restored = node.is_restored();
    let is_former = |device: &DeviceId| {
        // After a restore, all earlier members count as lost.
        *device != exporter.device()
            && (is_restored || members.iter().all(|member| member.id != *device))
    };
    let devices = view.devices()?.into_iter().map(|(device, _)| device);
    Ok(devices.filter(is_former).collect())
}

/// Whether the folder's `copy` of an original may be deleted, because the library has a good copy or has purged the
/// photo. A damaged copy in the library is an error, so that the question is asked again after the repair.
fn may_delete_original(
    exporter: &Exporter,
    view: &View,
    id: FileHash,
    copy: &Path,
) -> Result<bool> {
    let Some(photo) = view.photo(&id)? else {
        return Ok(false);
    };
    let available = crate::substitutes::with_same_picture(exporter, view, id)?;
    if available != id {
        return may_delete_original(exporter, view, available, copy);
    }
    if !photo.purged
        && exporter.stores().originals.can_read(&id)
        && inspect(&exporter.stores().originals, id, photo.size).is_some()
    {
        exporter.copies().suspects.here(id);
        return Err(ExportError::LeftAlone(copy.to_owned(), messages::LAST_GOOD_COPY).into());
    }
    // If this device can read the original, even as a file in place, `inspect` has just hashed it, unless the photo is
    // purged.
    Ok(exporter.stores().originals.can_read(&id)
        || !CopyHolders::of(exporter).lacks_copy(view, &id)?)
}

/// Whether the template gives a file this path, with any suffix such as ` (2)` and any of its albums. This decides
/// which files enter the list of written files when that list is rebuilt. The answer is no for a purged photo: nothing
/// proves any more that this device has written the file, which may be the last copy and would be deleted once it is
/// listed.
fn belongs_at(view: &View, template: &Template, id: FileHash, path: &Path) -> Result<bool> {
    let files = view.photos(&view.files_of_photo(&id)?)?;
    let Some(file) = files.iter().find(|file| file.id == id && !file.purged) else {
        return Ok(false);
    };
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let number = name
        .rsplit_once(" (")
        .and_then(|(_, rest)| rest.split_once(')')?.0.parse().ok());
    let mut albums = files
        .iter()
        .flat_map(|file| &file.albums)
        .map(String::as_str)
        .chain([""]);
    Ok(albums.any(|album| {
        [1, number.unwrap_or(1)]
            .iter()
            .any(|number| template.path(file, album, *number) == path)
    }))
}

/// For each album of a photo, the paths of its files. There is a single list if the template has no `{album}`, or if
/// the photo is in no album.
fn paths(files: &[PhotoFile], template: &Template, own: &OwnFiles) -> Vec<Vec<PathBuf>> {
    let mut albums: BTreeSet<_> = files
        .iter()
        .flat_map(|file| &file.albums)
        .map(String::as_str)
        .collect();
    if albums.is_empty() || !template.has_album() {
        albums = BTreeSet::from([""]);
    }
    let mut names = Names::default();
    let in_album = |album| {
        let free = names.assign(
            files,
            |file, number| template.path(file, album, number),
            |file, path| own.is_free_for(file.id, file.size, path).then_some(()),
        );
        free.into_iter().map(|(path, ())| path).collect()
    };
    albums.into_iter().map(in_album).collect()
}
