//! Embeds pictures and descriptions with a pair of encoders that people add themselves.
//!
//! The image encoder, often published as `vision_model.onnx`, takes `[1, 3, size, size]`. The text encoder, often
//! `text_model.onnx`, takes the tokens as 64-bit integers, and `attention_mask` if it has such an input. SigLIP is
//! trained without masking the padding. The result is the output `image_embeds` or `text_embeds`, else `pooler_output`,
//! else the first one. `docs/internals/models.md` lists the keys of `model.toml`.

#[cfg(not(feature = "own-models"))]
mod no_tokenizer;
#[cfg(feature = "own-models")]
mod tokenizer;

use std::path::Path;
use std::{fs, io};

use serde::Deserialize;

use super::network::{Network, Runtime};
use super::picture::{Channels, Picture};
use super::{VisionError, unusable};
use crate::description::CutOff;
use crate::embedding::unit;
use crate::{Description, ModelId};
#[cfg(not(feature = "own-models"))]
use no_tokenizer::Tokenizer;
#[cfg(feature = "own-models")]
use tokenizer::Tokenizer;

pub(super) const IMAGE: &str = "image.onnx";
pub(super) const TEXT: &str = "text.onnx";
pub(super) const TOKENIZER: &str = "tokenizer.json";
pub(super) const SETTINGS: &str = "model.toml";

/// The contents of `model.toml`. The file and each of its keys are optional.
#[derive(Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Settings {
    size: usize,
    mean: [f32; 3],
    std: [f32; 3],
    tokens: usize,
    lower_case: bool,
    pad_id: u32,
    mask_padding: bool,
    threshold: f32,
}

impl Default for Settings {
    /// For SigLIP 2 with 224 pixels.
    fn default() -> Settings {
        Settings {
            size: 224,
            mean: [0.5; 3],
            std: [0.5; 3],
            tokens: 64,
            lower_case: true,
            pad_id: 0,
            mask_padding: false,
            threshold: 0.1,
        }
    }
}

impl Settings {
    pub(super) fn read(folder: &Path) -> Result<Settings, VisionError> {
        let path = folder.join(SETTINGS);
        let text = match fs::read_to_string(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => String::new(),
            other => other.map_err(|error| unusable(&path, error))?,
        };
        let settings: Settings =
            toml_edit::de::from_str(&text).map_err(|error| unusable(&path, error.message()))?;
        let rules = [
            (
                (16..=1024).contains(&settings.size),
                "size must be from 16 to 1024",
            ),
            (
                settings.mean.iter().all(|mean| (0.0..=1.0).contains(mean)),
                "mean must be from 0 to 1",
            ),
            (
                settings.std.iter().all(|std| *std > 0.0),
                "std must be above 0",
            ),
            (
                (8..=512).contains(&settings.tokens),
                "tokens must be from 8 to 512",
            ),
            (
                (-1.0..=1.0).contains(&settings.threshold),
                "threshold must be from -1 to 1",
            ),
        ];
        match rules.into_iter().find(|(is_kept, _)| !is_kept) {
            Some((_, rule)) => Err(unusable(&path, rule)),
            None => Ok(settings),
        }
    }

    /// The settings that change the embeddings of pictures. The others can change without analysing again.
    pub(super) fn for_pictures(&self) -> Vec<u8> {
        let numbers = [self.size as f32]
            .into_iter()
            .chain(self.mean)
            .chain(self.std);
        numbers.flat_map(f32::to_le_bytes).collect()
    }
}

pub(super) struct ImageEncoder {
    network: Network,
    settings: Settings,
}

impl ImageEncoder {
    pub(super) fn load(runtime: &Runtime, folder: &Path) -> Result<ImageEncoder, VisionError> {
        Ok(ImageEncoder {
            settings: Settings::read(folder)?,
            network: runtime.load(folder.join(IMAGE))?,
        })
    }

    /// Tries both encoders, with only one in memory at a time.
    pub(super) fn try_out(mut self, runtime: &Runtime, folder: &Path) -> Result<(), VisionError> {
        let of_picture = self.encode(&Picture::grey(32, 32))?.len();
        drop(self);
        let mut encoder = TextEncoder::load(runtime, folder)?;
        let of_text = encoder.encode("a dog on a beach")?.len();
        if of_text != of_picture {
            let why = format!("it gives {of_text} numbers, and {IMAGE} gives {of_picture}");
            return Err(encoder.network.unsuitable(&why));
        }
        Ok(())
    }

    pub(super) fn encode(&mut self, picture: &Picture) -> Result<Vec<f32>, VisionError> {
        let Settings {
            size, mean, std, ..
        } = self.settings;
        let [mean, deviation] = [mean, std].map(|shares| shares.map(|share| share * 255.0));
        let input = picture.resized(size, size)?.tensor(
            Channels {
                is_bgr: false,
                mean,
                deviation,
            },
            1,
        );
        let name = self.network.output(&["image_embeds", "pooler_output"]);
        let [output] = self.network.run(input, [&name])?;
        self.network.vector(output)
    }
}

pub(super) struct TextEncoder {
    network: Network,
    tokenizer: Tokenizer,
    settings: Settings,
}

impl TextEncoder {
    pub(super) fn load(runtime: &Runtime, folder: &Path) -> Result<TextEncoder, VisionError> {
        let settings = Settings::read(folder)?;
        let tokenizer = Tokenizer::load(&folder.join(TOKENIZER), settings.tokens)?;
        Ok(TextEncoder {
            network: runtime.load(folder.join(TEXT))?,
            tokenizer,
            settings,
        })
    }

    pub(super) fn describe(
        &mut self,
        model: ModelId,
        text: &str,
    ) -> Result<Description, VisionError> {
        let cut_off = CutOff::at(self.settings.threshold);
        Ok(Description::new(model, unit(&self.encode(text)?), cut_off))
    }

    fn encode(&mut self, text: &str) -> Result<Vec<f32>, VisionError> {
        let mut text = text.to_owned();
        if self.settings.lower_case {
            text = text.to_lowercase();
        }
        let mut tokens = self.tokenizer.encode(&text)?;
        let unpadded = tokens.len();
        tokens.resize(self.settings.tokens, self.settings.pad_id.into());
        let name = self.network.output(&["text_embeds", "pooler_output"]);
        let used = if self.settings.mask_padding {
            unpadded
        } else {
            tokens.len()
        };
        let output = self.network.run_tokens(&tokens, used, &name)?;
        self.network.vector(output)
    }
}
