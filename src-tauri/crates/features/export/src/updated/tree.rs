//! Brings the files of changed photos in one folder up to date. A file goes only after its successor is there.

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
use crate::details::{Details, beside};
use crate::disk::{set_time, write_error};
use crate::names::Names;
use crate::part::TemporaryFile;
use crate::{ExportError, ExportId, Exporter, Purpose, Template, copy, messages};

/// Photos in one step.
const STEP: usize = 32;

pub(super) struct Tree {
    root: PathBuf,
    template: Template,
    own: Arc<Mutex<OwnFiles>>,
    position: Position,
    /// Whether the library had hidden photos then.
    had_hidden: bool,
    waiting: BTreeSet<FileHash>,
    failed: BTreeMap<FileHash, Trouble>,
    /// Sidecars that lack a change of their photo, and are not ours to replace.
    outdated: BTreeMap<FileHash, PathBuf>,
}

impl Tree {
    fn open(exporter: &Exporter, view: &View, folder: Folder) -> Result<Self> {
        let template = folder.template.parse().map_err(ExportError::from)?;
        let all = exporter.projection().view();
        let belongs = |id, path: &Path| belongs_at(&all, &template, id, path);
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
            outdated: BTreeMap::new(),
        })
    }

    /// Updates the next photos. A folder that is not `known` yet, or is on another disk now, is compared as a whole.
    pub(super) async fn step(
        known: Option<Self>,
        exporter: &Exporter,
        folder: &Folder,
    ) -> Result<Self> {
        let here = exporter.clone();
        let folder = folder.clone();
        let look = exporter.read(move |view| {
            let mut tree = match known.filter(|tree| tree.own.lock().expect_disk().is_ok()) {
                Some(tree) => tree,
                None => Self::open(&here, view, folder)?,
            };
            // That decides about archives and catalogues, whose own records do not change.
            let has_hidden = view.withholds_any()?;
            if std::mem::replace(&mut tree.had_hidden, has_hidden) != has_hidden {
                tree.position = Position::default();
            }
            let changed = tree.position.changes(&here, view)?;
            tree.waiting.extend(changed.files);
            if changed.is_all {
                tree.waiting.extend(tree.own.lock().photos());
            }
            tree.position = changed.next;
            if tree.waiting.is_empty() {
                let deleted = tree.outdated.iter();
                let deleted = deleted.filter(|(_, path)| path.symlink_metadata().is_err());
                tree.waiting.extend(deleted.map(|(id, _)| *id));
            }
            Ok(tree)
        });
        let mut tree = look.await?;
        for _ in 0..STEP {
            if let Some(id) = tree.waiting.pop_first()
                && let Err(error) = tree.update(exporter, id).await
            {
                tree.failed.insert(id, Trouble::from(&error));
            }
        }
        Ok(tree)
    }

    pub(super) fn retry(&mut self) {
        self.waiting
            .extend(std::mem::take(&mut self.failed).into_keys());
    }

    pub(super) fn has_more(&self) -> bool {
        !self.waiting.is_empty()
    }

    pub(super) fn status(&self) -> Status {
        let outdated = self.outdated.values().next().map(|path| {
            messages::FOREIGN_SIDECAR
                .with("path", path.display())
                .into()
        });
        Status {
            waiting: (self.waiting.len() + self.failed.len() + self.outdated.len()) as u64,
            trouble: self.failed.values().next().cloned().or(outdated),
        }
    }

    /// Updates all files of a photo together, so that they get the same number.
    async fn update(&mut self, exporter: &Exporter, id: FileHash) -> Result<()> {
        self.outdated.remove(&id);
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
        if files.iter().all(|file| file.id != id) {
            self.release(exporter, id, |_, _| true).await?;
        }
        for (at, file) in files.into_iter().enumerate() {
            self.waiting.remove(&file.id);
            self.outdated.remove(&file.id);
            self.write(
                exporter,
                file,
                by_album.iter().map(|paths| paths[at].clone()).collect(),
            )
            .await?;
        }
        Ok(())
    }

    async fn write(
        &mut self,
        exporter: &Exporter,
        photo: PhotoFile,
        paths: Vec<PathBuf>,
    ) -> Result<()> {
        let id = photo.id;
        let is_notes = Role::of(&photo.name, photo.metadata.kind) == Role::Notes;
        let sidecar = Details::read(exporter, &photo).await?.sidecar().text;
        let copy = copy::make(exporter, photo, Purpose::Originals).await?;
        for path in &paths {
            if let Some((mut part, whole)) = self.begin(exporter, id, path, id).await? {
                let mut pieces = copy.pieces(exporter).await?;
                while let Some(piece) = pieces.try_next().await? {
                    part.write(&piece)
                        .await
                        .map_err(|error| write_error(&whole, error))?;
                }
                part.put_new(&whole)
                    .await
                    .map_err(|error| write_error(&whole, error))?;
                let time = copy.file_time(exporter);
                exporter
                    .tasks()
                    .blocking(move || Ok(set_time(&whole, time)))
                    .await?;
            }
        }
        let mut hash = Hash::default();
        hash.update(sidecar.as_bytes());
        let content = hash.id();
        let sidecars = Vec::from_iter(paths.iter().filter(|_| !is_notes).map(|path| beside(path)));
        self.follow_case(exporter, id, [&paths[..], &sidecars].concat())
            .await?;
        let is_current = move |path: &Path, old| {
            paths
                .iter()
                .any(|wanted| wanted == path || beside(wanted) == path && old == content)
        };
        self.release(exporter, id, move |path, old| !is_current(path, old))
            .await?;
        for path in sidecars {
            if let Some((mut part, whole)) = self.begin(exporter, id, &path, content).await? {
                part.write(sidecar.as_bytes())
                    .await
                    .map_err(|error| write_error(&whole, error))?;
                part.put_new(&whole)
                    .await
                    .map_err(|error| write_error(&whole, error))?;
                continue;
            }
            let own = self.own.clone();
            let whole = self.root.join(&path);
            let is_current = move || Ok(own.lock().is_current(id, &path, content));
            if !exporter.tasks().blocking(is_current).await? {
                self.outdated.insert(id, whole);
            }
        }
        Ok(())
    }

    /// Keeps the files of a photo whose `wanted` paths have changed only in upper and lower case. A file in place keeps
    /// its path, by which it is protected.
    async fn follow_case(
        &self,
        exporter: &Exporter,
        photo: FileHash,
        wanted: Vec<PathBuf>,
    ) -> Result<()> {
        let own = self.own.clone();
        let root = self.root.clone();
        let in_place = exporter.stores().in_place.clone();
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

    /// A file to write, with its whole path. `None` if something is there already.
    async fn begin(
        &self,
        exporter: &Exporter,
        photo: FileHash,
        path: &Path,
        content: FileHash,
    ) -> Result<Option<(TemporaryFile, PathBuf)>> {
        let own = self.own.clone();
        let whole = self.root.join(path);
        let path = path.to_owned();
        if !exporter
            .tasks()
            .blocking(move || own.lock().claim(photo, &path, content))
            .await?
        {
            return Ok(None);
        }
        // The name is always the same, so that a crash leaves at most one file behind, and only until the next one.
        let name = ExportId(std::array::from_fn(|at| exporter.device().0[at]));
        let part = TemporaryFile::replace(&self.root, name).await;
        Ok(Some((
            part.map_err(|error| write_error(&whole, error))?,
            whole,
        )))
    }

    /// Deletes the outdated files of a photo. Its original stays if it may be the last good copy, and so does a
    /// file that somebody has imported in place. All files of a photo stay if the library does not know it, as after a
    /// restore from an older backup.
    async fn release(
        &self,
        exporter: &Exporter,
        photo: FileHash,
        is_outdated: impl Fn(&Path, FileHash) -> bool + Send + 'static,
    ) -> Result<()> {
        let own = self.own.clone();
        let all = exporter.showing_hidden(true);
        let root = self.root.clone();
        let release = move || {
            let mut own = own.lock();
            let view = all.view();
            if view.photo(&photo)?.is_none() {
                return Ok(());
            }
            for (path, content) in own
                .of(&photo)
                .into_iter()
                .filter(|(path, content)| is_outdated(path, *content))
                .filter(|(path, _)| all.stores().in_place.at(&root.join(path)).is_none())
            {
                if content != photo || can_do_without(&all, &view, photo, &path)? {
                    own.release(photo, &path, content)?;
                }
            }
            Ok(())
        };
        exporter.tasks().blocking(release).await
    }
}

/// The devices that the household has had, and that keep no folder up to date for it now.
fn former_devices(exporter: &Exporter, view: &View) -> Result<Vec<DeviceId>> {
    let node = exporter.node();
    let members = node.status().members;
    let is_restored = node.is_restored();
    let is_former = |device: &DeviceId| {
        // A restored device takes the earlier members for lost.
        *device != exporter.device() && (is_restored || members.iter().all(|one| one.id != *device))
    };
    let devices = view.devices()?.into_iter().map(|(device, _)| device);
    Ok(devices.filter(is_former).collect())
}

/// Whether the library has a good copy of an original, or has purged it. Damage is an error, so that this is asked
/// again after the repair.
fn can_do_without(exporter: &Exporter, view: &View, id: FileHash, copy: &Path) -> Result<bool> {
    let Some(photo) = view.photo(&id)? else {
        return Ok(false);
    };
    let available = crate::substitutes::with_same_picture(exporter, view, id)?;
    if available != id {
        return can_do_without(exporter, view, available, copy);
    }
    if !photo.purged
        && exporter.stores().originals.can_read(&id)
        && inspect(&exporter.stores().originals, id, photo.size).is_some()
    {
        exporter.copies().suspects.here(id);
        return Err(ExportError::LeftAlone(copy.to_owned(), messages::LAST_GOOD_COPY).into());
    }
    // A file in place was hashed above.
    Ok(exporter.stores().originals.can_read(&id)
        || !CopyHolders::of(exporter).lacks_copy(view, &id)?)
}

/// Whether the template gives a file this path, with any number. A purged photo has none, because its file there may be
/// the last one.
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

/// For each album of a photo, the paths of its files.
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
