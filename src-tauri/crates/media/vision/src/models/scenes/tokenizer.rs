//! Turns a text into the tokens of a model that people add themselves.

use std::panic;
use std::path::{Path, PathBuf};

use tokenizers::TruncationParams;

use crate::models::{VisionError, unusable};

pub(super) struct Tokenizer {
    rules: Box<tokenizers::Tokenizer>,
    path: PathBuf,
}

impl Tokenizer {
    pub(super) fn load(path: &Path, tokens_max: usize) -> Result<Tokenizer, VisionError> {
        guarded(path, || {
            let mut rules = Box::new(tokenizers::Tokenizer::from_file(path)?);
            let truncation = TruncationParams {
                max_length: tokens_max,
                ..TruncationParams::default()
            };
            rules.with_padding(None).with_truncation(Some(truncation))?;
            let path = path.to_owned();
            Ok(Tokenizer { rules, path })
        })
    }

    pub(super) fn encode(&self, text: &str) -> Result<Vec<i64>, VisionError> {
        let encoding = guarded(&self.path, || self.rules.encode(text, true))?;
        Ok(encoding.get_ids().iter().copied().map(i64::from).collect())
    }
}

/// `tokenizers` panics on some malformed files.
fn guarded<T>(path: &Path, work: impl FnOnce() -> tokenizers::Result<T>) -> Result<T, VisionError> {
    let result = panic::catch_unwind(panic::AssertUnwindSafe(work))
        .unwrap_or_else(|_| Err("malformed".into()));
    result.map_err(|error| unusable(path, format!("it is damaged or not a tokenizer ({error})")))
}
