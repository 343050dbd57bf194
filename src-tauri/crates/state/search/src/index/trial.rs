//! Searches among records that are not in the index, such as photos as a change would leave them.

use std::sync::Arc;

use kinfolio_catalog::{FileHash, Marks, Naming, PhotoFile, View};
use tantivy::directory::RamDirectory;
use tantivy::tokenizer::TokenizerManager;
use tantivy::{IndexReader, ReloadPolicy};

use super::{Index, IndexError, WRITER_BYTES};
use crate::documents::Documents;
use crate::marks::store::MarkStore;
use crate::page;
use crate::query::{Query, Sort};
use crate::rows::{self, Rows};
use crate::schema::short_id;
use crate::words::WordCache;

impl Index {
    /// For each query, those of the photos that match it. They are indexed in memory, so pass a few thousand at most.
    ///
    /// # Errors
    /// If the index or the catalogue cannot be read.
    pub fn matching(
        &self,
        view: &View,
        queries: &[Query],
        photos: &[PhotoFile],
        naming: Naming,
    ) -> Result<Vec<Vec<FileHash>>, IndexError> {
        if photos.is_empty() || queries.is_empty() {
            return Ok(vec![Vec::new(); queries.len()]);
        }
        let fields = &self.inner.fields;
        let tokenizers = TokenizerManager::default();
        tokenizers.register(rows::TOKENIZER, Rows::default());
        let mut writer = tantivy::Index::builder()
            .schema(fields.schema.clone())
            .tokenizers(tokenizers)
            .single_segment_index_writer(RamDirectory::create(), WRITER_BYTES)?;
        let mut cache = WordCache::default();
        let mut marks = MarkStore::default();
        for photo in photos {
            marks.put(&short_id(&photo.id), &Marks::of(photo), [0; 8]);
            let parts: Vec<_> = view.parts(&photo.id)?.iter().map(|part| part.id).collect();
            let parts = view.photos(&parts)?;
            writer
                .add_document(fields.document_in_whole_photo(photo, &parts, naming, &mut cache))?;
        }
        let reader = writer.finalize()?.reader_builder();
        let reader: IndexReader = reader.reload_policy(ReloadPolicy::Manual).try_into()?;
        let indexed = self.documents();
        let documents = Documents::read(reader.searcher(), &marks, Arc::clone(&indexed.numbering))?;
        self.inner.vocabulary.lock().follow(&documents, fields)?;
        let find = |query| {
            let filter = self.compiled(&indexed, view, query)?;
            Ok(page::find(&documents, &filter, Sort::Newest, None, photos.len())?.ids)
        };
        queries.iter().map(find).collect()
    }
}
