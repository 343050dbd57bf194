//! Searches among records that are not in the index, such as photos as a change would leave them.

use kinfolio_catalog::{FileHash, Naming, PhotoFile, View};
use tantivy::directory::RamDirectory;
use tantivy::tokenizer::TokenizerManager;
use tantivy::{IndexReader, ReloadPolicy};

use super::{Index, IndexError, WRITER_BYTES};
use crate::page::{self, SegmentRows};
use crate::query::{Query, Sort};
use crate::rows::{self, Rows};
use crate::words::WordCache;

impl Index {
    /// Those of the photos that match a query. They are indexed in memory, so pass a few thousand at most.
    ///
    /// # Errors
    /// If the index or the catalogue cannot be read.
    pub fn matching(
        &self,
        view: &View,
        query: &Query,
        photos: &[PhotoFile],
        naming: Naming,
    ) -> Result<Vec<FileHash>, IndexError> {
        if photos.is_empty() {
            return Ok(Vec::new());
        }
        let fields = &self.inner.fields;
        let tokenizers = TokenizerManager::default();
        tokenizers.register(rows::TOKENIZER, Rows::default());
        let mut writer = tantivy::Index::builder()
            .schema(fields.schema.clone())
            .tokenizers(tokenizers)
            .single_segment_index_writer(RamDirectory::create(), WRITER_BYTES)?;
        let mut cache = WordCache::default();
        for photo in photos {
            let parts: Vec<_> = view.parts(&photo.id)?.iter().map(|part| part.id).collect();
            let parts = view.photos(&parts)?;
            writer.add_document(
                fields.document_in_whole_photo(photo, false, &parts, naming, &mut cache),
            )?;
        }
        let reader = writer.finalize()?.reader_builder();
        let reader: IndexReader = reader.reload_policy(ReloadPolicy::Manual).try_into()?;
        let searcher = reader.searcher();
        let briefs = SegmentRows::default();
        self.inner.vocabulary.lock().follow(&searcher, fields)?;
        let filter = self.compiled(&self.inner.reader.searcher(), view, query)?;
        Ok(page::find(
            &searcher,
            &briefs,
            &filter,
            Sort::Newest,
            None,
            photos.len(),
        )?
        .ids)
    }
}
