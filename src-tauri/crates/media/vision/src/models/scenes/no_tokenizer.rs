//! Takes the place of `tokenizer.rs` in a build without the feature `own-models`, and refuses every such model.

use std::path::Path;

use crate::models::{VisionError, unusable};

pub(super) enum Tokenizer {}

impl Tokenizer {
    pub(super) fn load(path: &Path, _tokens_max: usize) -> Result<Tokenizer, VisionError> {
        let why = "the program of `make run` cannot read it: install a package, which `make package` builds";
        Err(unusable(path, why))
    }

    pub(super) fn encode(&self, _text: &str) -> Result<Vec<i64>, VisionError> {
        match *self {}
    }
}
