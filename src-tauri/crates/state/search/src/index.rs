//! The index on disk. It is opened, rebuilt if it is damaged, and updated from the catalogue, including pending
//! edits.
//!
//! Durability: each commit contains the height up to which it is complete. After a crash, the index is at an earlier
//! height and catches up from there; it never contains a photo twice. Photos with pending edits are marked, so that
//! the next process can find them. A commit also names its [marks](crate::marks), and a block of the history that it is
//! from.

mod commit;
mod directory;
mod follow;
mod merging;
mod naming;
mod overviews;
mod spelling;
mod stale_results;
pub mod stored;
mod trial;
mod writer;

use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::panic::{self, AssertUnwindSafe};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use kinfolio_catalog::{BlockRef, CatalogError, Cursor, Height, OwnPlace, View};
use kinfolio_common::files::{self, is_disk_full};
use parking_lot::Mutex;
use tantivy::collector::Collector;
use tantivy::directory::error::{LockError, OpenWriteError};
use tantivy::indexer::IndexWriterOptions;
use tantivy::{IndexReader, ReloadPolicy, TantivyError};

use crate::alike::{Alike, LikenessCollector};
use crate::compile::Compiler;
use crate::cursor::CursorError;
use crate::documents::Documents;
use crate::filter::Filter;
use crate::homes::{Homes, VisitsCollector};
use crate::known_words::LabelWords;
use crate::label_parts::LabelNames;
use crate::map::{Cluster, ClusterCollector};
use crate::marks::store::MarkStore;
use crate::names::{Named, NamesCollector};
use crate::own;
use crate::page::{self, Page};
use crate::periods::{self, Periods};
use crate::place_terms::{self, PlaceNode};
use crate::query::{Flag, Node, Query, Sort};
use crate::rows::{self, Rows};
use crate::schema::{Fields, PLACE_LEAF};
use crate::vocabulary::Vocabulary;
use commit::Commit;
use directory::IndexDirectory;
use writer::Writer;

/// Memory for documents that are not written to a segment yet.
const WRITER_BYTES: usize = 24 << 20;

/// The search index of one library; clones share it. Searches never wait for the writer.
#[derive(Clone)]
pub struct Index {
    inner: Arc<Inner>,
}

/// The homes, with the generation of the index from which they were learned.
type KnownHomes = Option<(u64, Arc<Homes>)>;

struct Inner {
    dir: PathBuf,
    fields: Fields,
    reader: IndexReader,
    /// Those of the last commit.
    documents: Mutex<Arc<Documents>>,
    writer: Mutex<Writer>,
    /// How far the catalogue is indexed.
    cursor: Mutex<Cursor>,
    /// See [`Index::origin`].
    origin: Option<BlockRef>,
    /// Whether the number of documents was compared with the catalogue since the index was opened.
    is_counted: AtomicBool,
    /// The photos that the running update has done, and has to do.
    progress: Mutex<Option<(u64, u64)>>,
    /// For files, and for whole photos.
    alike: Mutex<[[KnownAlike; 2]; 2]>,
    /// Without hidden photos, and with them.
    homes: Mutex<[KnownHomes; 2]>,
    vocabulary: Mutex<Vocabulary>,
    /// Without hidden photos and with them, each with the state of the catalogue that they are from.
    label_words: Mutex<[Option<(Cursor, LabelWords)>; 2]>,
    /// The own places that all documents agree with, once that is known.
    own_places: Mutex<Option<Vec<OwnPlace>>>,
}

/// Photos that look alike, with the reader's generation for which they were computed.
type KnownAlike = Option<(u64, Arc<Alike>)>;

/// Errors of the index.
#[derive(Debug, thiserror::Error)]
pub enum IndexError {
    /// Another process has the index open for writing.
    #[error("the search index {path} is in use by another process; close it there first")]
    InUse {
        /// Its folder.
        path: PathBuf,
    },
    /// An operation in the folder failed.
    #[error("the search index {path} cannot be used: {source}")]
    Io {
        /// Its folder.
        path: PathBuf,
        /// The system's error.
        source: io::Error,
    },
    /// Another error of the index.
    #[error(
        "the search index failed: {0}; close Kinfolio and delete the folder `index` in the library, which is then \
        rebuilt"
    )]
    Engine(#[from] TantivyError),
    /// The catalogue cannot be read.
    #[error(transparent)]
    Catalog(#[from] CatalogError),
    /// The cursor is not valid.
    #[error(transparent)]
    Cursor(#[from] CursorError),
}

impl IndexError {
    /// Whether the disk is full.
    pub fn is_disk_full(&self) -> bool {
        match self {
            Self::Io { source, .. } => is_disk_full(source),
            Self::Engine(TantivyError::IoError(source)) => is_disk_full(source),
            Self::Engine(TantivyError::OpenWriteError(OpenWriteError::IoError {
                io_error,
                ..
            })) => is_disk_full(io_error),
            _ => false,
        }
    }
}

impl Index {
    /// Opens the index in a folder, and creates both if they are missing. An index that is damaged or has another
    /// version is deleted, and [`Index::follow`] rebuilds it.
    ///
    /// # Errors
    /// [`IndexError::InUse`], or [`IndexError::Io`] if the folder is not writable.
    pub fn open(dir: &Path) -> Result<Index, IndexError> {
        let io_error = |source| IndexError::Io {
            path: dir.to_owned(),
            source,
        };
        fs::create_dir_all(dir).map_err(io_error)?;
        let fields = Fields::new();
        let opened = match open_sound(dir, &fields) {
            Ok(opened) => opened,
            Err(why) => {
                tracing::warn!(index = %dir.display(), %why, "the search index is being rebuilt");
                files::remove_dir_all(dir).map_err(io_error)?;
                fs::create_dir_all(dir).map_err(io_error)?;
                open_sound(dir, &fields)?
            }
        };
        let Opened {
            index,
            reader,
            commit,
            marks,
            documents,
        } = opened;
        let options = IndexWriterOptions::builder()
            .num_worker_threads(1)
            .memory_budget_per_thread(WRITER_BYTES)
            .num_merge_threads(1)
            .build();
        let writer = index
            .writer_with_options(options)
            .map_err(|error| match error {
                TantivyError::LockFailure(LockError::LockBusy, _) => IndexError::InUse {
                    path: dir.to_owned(),
                },
                error => error.into(),
            })?;
        marks.delete_other_files(dir);
        Ok(Index {
            inner: Arc::new(Inner {
                dir: dir.to_owned(),
                fields,
                reader,
                documents: Mutex::new(Arc::new(documents)),
                writer: Mutex::new(Writer::new(writer, marks)?),
                cursor: Mutex::new(commit.cursor),
                origin: commit.origin,
                is_counted: AtomicBool::new(false),
                progress: Mutex::default(),
                alike: Mutex::default(),
                homes: Mutex::default(),
                vocabulary: Mutex::default(),
                label_words: Mutex::default(),
                own_places: Mutex::default(),
            }),
        })
    }

    /// The height up to which searches are complete; `None` before the founding block.
    pub fn height(&self) -> Option<Height> {
        self.cursor().height
    }

    /// A block of the history that the index was from when it was opened. If the ledger has another block at that
    /// height, the index is from another copy of the library, and must [begin again](Index::begin_again).
    pub fn origin(&self) -> Option<BlockRef> {
        self.inner.origin
    }

    fn cursor(&self) -> Cursor {
        *self.inner.cursor.lock()
    }

    fn documents(&self) -> Arc<Documents> {
        Arc::clone(&self.inner.documents.lock())
    }

    /// Returns the photos that match a query. While the index is behind the view, the newest matches are missing, and
    /// photos that no longer match are left out. `cursor` is the previous page's [`next`](Page::next). The limit is
    /// at most [`page::PAGE_LIMIT_MAX`].
    ///
    /// # Errors
    /// [`IndexError::Cursor`] if the cursor belongs to a search with another order.
    pub fn search(
        &self,
        view: &View,
        query: &Query,
        sort: Sort,
        cursor: Option<&str>,
        limit: usize,
    ) -> Result<Page, IndexError> {
        let after = cursor.map(|text| page::cursor(text, sort)).transpose()?;
        let (documents, filter) = self.corrected(view, query)?;
        Ok(page::find(&documents, &filter, sort, after, limit)?)
    }
}

impl Index {
    /// Groups the matches of a query into clusters for a map at this zoom level, largest first.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn clusters(
        &self,
        view: &View,
        query: &Query,
        zoom: u8,
    ) -> Result<Vec<Cluster>, IndexError> {
        self.collect(view, query, &ClusterCollector { zoom })
    }

    /// All names of one kind in the matches of a query, most frequent first.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn names(
        &self,
        view: &View,
        query: &Query,
        of: Named,
    ) -> Result<Vec<(String, u64)>, IndexError> {
        self.collect(
            view,
            query,
            &NamesCollector {
                column: of.column(),
            },
        )
    }

    /// The periods of the albums that the matches of a query were added to.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn album_periods(&self, view: &View, query: &Query) -> Result<Periods, IndexError> {
        let (documents, filter) = self.corrected(view, query)?;
        Ok(periods::of_albums(&documents, &filter)?)
    }

    /// The countries, regions and towns of all photos. Files that belong together count as one.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn place_tree(&self, view: &View) -> Result<Vec<PlaceNode>, IndexError> {
        let leaves = self.collect(
            view,
            &Query::all().of_whole_photos(),
            &NamesCollector { column: PLACE_LEAF },
        )?;
        Ok(place_terms::tree(&leaves))
    }

    /// The normalised names of all custom fields for which photos have or had values.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn own_names(&self) -> Result<BTreeSet<String>, IndexError> {
        Ok(own::names(
            &self.documents().searcher,
            self.inner.fields.own_values,
        )?)
    }

    /// Photos that look alike, without the trash. Computed on the first call after the index has changed. With
    /// `of_whole_photos`, files that belong together count as one.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn alike(&self, view: &View, of_whole_photos: bool) -> Result<Arc<Alike>, IndexError> {
        self.alike_in(&self.documents(), view, of_whole_photos)
    }

    fn alike_in(
        &self,
        documents: &Documents,
        view: &View,
        of_whole_photos: bool,
    ) -> Result<Arc<Alike>, IndexError> {
        let generation = documents.generation();
        let known = &mut self.inner.alike.lock()[usize::from(view.shows_hidden())]
            [usize::from(of_whole_photos)];
        if let Some((of, alike)) = &*known
            && *of == generation
        {
            return Ok(alike.clone());
        }
        let mut all = Query::all();
        all.of_whole_photos = of_whole_photos;
        let filter = self.compiled(documents, view, &all)?;
        let pictures = filter.collect(documents, &LikenessCollector)?;
        let alike = Arc::new(Alike::of(pictures));
        *known = Some((generation, alike.clone()));
        Ok(alike)
    }

    /// Where the family lives. Learned on the first call after the index has changed.
    fn homes_in(&self, documents: &Documents, view: &View) -> Result<Arc<Homes>, IndexError> {
        let generation = documents.generation();
        let known = &mut self.inner.homes.lock()[usize::from(view.shows_hidden())];
        if let Some((_, homes)) = known.as_ref().filter(|(of, _)| *of == generation) {
            return Ok(homes.clone());
        }
        let mut dated = Query::all();
        dated.root = Some(Node::Flag(Flag::Date));
        let filter = self.compiled(documents, view, &dated)?;
        let visits = filter.collect(documents, &VisitsCollector)?;
        let homes = Arc::new(Homes::learn(&visits.into_iter().collect()));
        *known = Some((generation, homes.clone()));
        Ok(homes)
    }

    /// Compiles a query with the required context.
    fn compiled(
        &self,
        documents: &Documents,
        view: &View,
        query: &Query,
    ) -> Result<Filter, IndexError> {
        let alike = if query.asks_for_duplicates() {
            self.alike_in(documents, view, query.of_whole_photos)?
        } else {
            Arc::default()
        };
        let homes = if query.asks_for_homes() {
            self.homes_in(documents, view)?
        } else {
            Arc::default()
        };
        let has_words = query.has_words();
        let mut vocabulary = (has_words || query.has_labels() || query.asks_for_homes())
            .then(|| self.inner.vocabulary.lock());
        match &mut vocabulary {
            Some(vocabulary) if has_words => vocabulary.follow(documents, &self.inner.fields)?,
            Some(vocabulary) => vocabulary.follow_labels(documents, &self.inner.fields),
            None => {}
        }
        let unused = Vocabulary::default();
        let compiler = Compiler {
            fields: &self.inner.fields,
            devices: &view.devices()?,
            senders: &if query.names_sender() {
                view.senders()?
            } else {
                Vec::new()
            },
            query,
            vocabulary: vocabulary.as_deref().unwrap_or(&unused),
            alike: &alike,
            homes: &homes,
            is_excluding: false,
            skips_trip_names: false,
            other_people: &[],
            withholds_hidden: !view.shows_hidden(),
            labels: &LabelNames::needed_for(query, view)?,
        };
        Ok(compiler.filter())
    }

    fn collect<C: Collector>(
        &self,
        view: &View,
        query: &Query,
        collector: &C,
    ) -> Result<C::Fruit, IndexError> {
        let (documents, filter) = self.corrected(view, query)?;
        Ok(filter.collect(&documents, collector)?)
    }
}

struct Opened {
    index: tantivy::Index,
    reader: IndexReader,
    commit: Commit,
    marks: MarkStore,
    documents: Documents,
}

/// Opens or creates an index, including all files in its last commit.
fn open_sound(dir: &Path, fields: &Fields) -> Result<Opened, TantivyError> {
    // tantivy panics if it reads the end of a truncated file.
    panic::catch_unwind(AssertUnwindSafe(|| open_files(dir, fields))).unwrap_or_else(|_| {
        Err(TantivyError::InternalError(
            "one of its files is truncated".to_owned(),
        ))
    })
}

fn open_files(dir: &Path, fields: &Fields) -> Result<Opened, TantivyError> {
    let directory = IndexDirectory::open(dir)?;
    let mut index = tantivy::Index::open_or_create(directory, fields.schema.clone())?;
    expect_checksums(&index)?;
    // The segments of a large library are searched in parallel.
    index.set_default_multithread_executor()?;
    index
        .tokenizers()
        .register(rows::TOKENIZER, Rows::default());
    let reader: IndexReader = index
        .reader_builder()
        .reload_policy(ReloadPolicy::Manual)
        .try_into()?;
    let commit = Commit::last(&index)?;
    let marks = MarkStore::read(dir, commit.marks)?;
    let documents = Documents::read(reader.searcher(), &marks, Arc::default())?;
    Ok(Opened {
        index,
        reader,
        commit,
        marks,
        documents,
    })
}

/// Searches do not check what they read, so a changed byte would give wrong results.
fn expect_checksums(index: &tantivy::Index) -> Result<(), TantivyError> {
    match index.validate_checksum()?.iter().min() {
        None => Ok(()),
        Some(file) => Err(TantivyError::InternalError(format!(
            "{} differs from its checksum",
            file.display()
        ))),
    }
}

#[cfg(test)]
mod tests;
