//! The built-in model for descriptions: SigLIP 2, base, with 224 pixels, from the files that Google publishes.
//! `docs/internals/models.md` says how well it finds photos.
//!
//! That is measured on 165 pictures from Debian's packages: 24 snapshots, 40 landscapes and scientific pictures, and
//! 101 cut-out photos. Four of the 55 searches have no right answer. A language model labelled contact sheets before
//! any search was run, and pictures that it found unclear count neither way. The labels are in
//! `bench/parts/descriptions.tsv`.
//!
//! The weights stay floats. With 8 bits in blocks of 128, a picture is slower on a processor without VNNI, and 1.3
//! times as fast on one that has it, with a cosine of 0.994 to the exact result. With one scale for each row, the
//! cosine falls to 0.96 for texts and 0.70 for pictures. The padding of a text cannot be skipped either: with 48 of its
//! 64 tokens, the cosine falls to 0.98. Fused GELU, fused attention and packed weights gain nothing, because the
//! products of matrices take nine tenths of the time.
//!
//! While the text encoder is loaded, about 340 MB of the resident memory are pages of the model's file, which the
//! system can take back at any time. Tests compare both encoders and the tokenizer with values from `transformers`
//! 5.17.0. The tokens must be the same, and every cosine at least 0.999.

mod graph;
mod tokens;

use std::fs;
use std::num::NonZero;
use std::path::Path;
use std::sync::LazyLock;

use kinfolio_resize::FilterType;

use self::graph::{Builder, OUTPUT};
use self::tokens::Vocabulary;
use super::network::{Network, Runtime};
use super::picture::{Channels, Picture};
use super::{VisionError, unusable};
use crate::description::CutOff;
use crate::embedding::unit;
use crate::{Description, Embedding, Findings, ModelId};

pub(super) const WEIGHTS: &str = "model.safetensors";
pub(super) const VOCABULARY: &str = "tokenizer.model";

/// The length of an embedding.
const WIDTH: usize = 768;
const SIDE_PX: usize = 224;
const TOKENS: usize = 64;

const CHANNELS: Channels = Channels {
    is_bgr: false,
    mean: [127.5; 3],
    deviation: [127.5; 3],
};

/// Somebody waits for a search, so one run of its model uses several cores.
const TEXT_THREADS_MAX: usize = 4;

/// Some pictures resemble every text a little. This share of the mean text is subtracted from each description.
const MEAN_SHARE: f32 = 0.85;
/// These were chosen with 106 searches in 515 other pictures, which `scripts/bench descriptions` measures with
/// `TUNING=games` and `TUNING=samples`. The samples are harder, because more of them show whole scenes. There, German
/// guesses reached 84 % precision and 85 % recall, and `about:` reached 92 % and 78 %.
const CUT_OFF: CutOff = CutOff {
    share: 0.65,
    least: 0.066,
    most: 0.09,
    fixed: 0.072,
};

/// Embeddings of texts that are recorded, so that analysing a picture needs no text encoder.
struct Recorded {
    mean: Vec<f32>,
    /// The id of a thing, and the score from which a picture shows it.
    things: Vec<(&'static str, f32, Vec<f32>)>,
}

static RECORDED: LazyLock<Recorded> = LazyLock::new(|| {
    let row = |line: &'static str| {
        let [thing, _, least, values] = line.split('\t').collect::<Vec<_>>().try_into().ok()?;
        Some((thing, least.parse().ok()?, recorded(values)))
    };
    let mut rows = include_str!("siglip/texts.tsv").lines().filter_map(row);
    Recorded {
        mean: rows.next().map(|row| row.2).unwrap_or_default(),
        things: rows.collect(),
    }
});

fn recorded(values: &str) -> Vec<f32> {
    let steps = values.split(' ').filter_map(|one| one.parse::<f32>().ok());
    steps.map(|steps| steps / 10_000.0).collect()
}

fn description(text: &[f32]) -> Description {
    let own = unit(text).zip(&RECORDED.mean);
    let own = own.map(|(value, mean)| value - MEAN_SHARE * mean);
    Description::new(ModelId::built_in(), own, CUT_OFF)
}

fn builder(folder: &Path) -> Result<Builder, VisionError> {
    let path = folder.join(WEIGHTS);
    Builder::open(&path).map_err(|error| unusable(&path, format!("it is damaged ({error})")))
}

pub(super) fn image_graph(folder: &Path) -> Result<Vec<u8>, VisionError> {
    builder(folder).map(Builder::image_encoder)
}

pub(super) struct ImageEncoder(Network);

impl ImageEncoder {
    pub(super) fn load(runtime: &Runtime, folder: &Path) -> Result<ImageEncoder, VisionError> {
        runtime
            .load_mapped(folder.join(WEIGHTS), &image_graph(folder)?, 1)
            .map(ImageEncoder)
    }

    /// The embedding of a picture, and those of its things that ImageNet lacks.
    pub(super) fn analyse(&mut self, picture: &Picture) -> Result<Findings, VisionError> {
        let embedding = Embedding::finely(&self.encode(picture)?);
        let shown = RECORDED
            .things
            .iter()
            .filter(|(_, least, text)| description(text).score(&embedding) >= *least);
        let mut things: Vec<_> = shown.map(|(id, ..)| (*id).to_owned()).collect();
        things.dedup();
        Ok(Findings {
            things,
            embedding: Some(embedding),
            ..Findings::default()
        })
    }

    fn encode(&mut self, picture: &Picture) -> Result<Vec<f32>, VisionError> {
        let input = picture.resized_with(SIDE_PX, SIDE_PX, FilterType::Bilinear)?;
        let [output] = self.0.run(input.tensor(CHANNELS, 1), [OUTPUT])?;
        self.0.vector(output)
    }
}

pub(super) struct TextEncoder {
    network: Network,
    vocabulary: Vocabulary,
}

impl TextEncoder {
    pub(super) fn load(runtime: &Runtime, folder: &Path) -> Result<TextEncoder, VisionError> {
        let path = folder.join(VOCABULARY);
        let bytes = fs::read(&path).map_err(|error| unusable(&path, error))?;
        let cores = std::thread::available_parallelism().map_or(1, NonZero::get);
        Ok(TextEncoder {
            vocabulary: Vocabulary::decode(&bytes)
                .ok_or_else(|| unusable(&path, "it is damaged"))?,
            network: runtime.load_mapped(
                folder.join(WEIGHTS),
                &builder(folder)?.text_encoder(),
                cores.min(TEXT_THREADS_MAX),
            )?,
        })
    }

    pub(super) fn describe(&mut self, text: &str) -> Result<Description, VisionError> {
        Ok(description(&self.encode(text)?))
    }

    fn encode(&mut self, text: &str) -> Result<Vec<f32>, VisionError> {
        let tokens = self.vocabulary.encode(text);
        let output = self.network.run_tokens(&tokens, TOKENS, OUTPUT)?;
        self.network.vector(output)
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::{
        CutOff, ImageEncoder, Picture, RECORDED, Runtime, TextEncoder, WIDTH, recorded, unit,
    };
    use crate::models::cached;
    use crate::{Description, Embedding, ModelId, things};

    /// A text with its tokens, or a picture, and its embedding in `transformers`.
    fn reference() -> impl Iterator<Item = (&'static str, &'static str, Vec<f32>)> {
        let rows = include_str!("siglip/reference.tsv").lines().skip(1);
        let rows = rows.map(|row| row.split('\t').collect::<Vec<_>>());
        rows.map(|row| (row[0], row[1], recorded(row[2])))
    }

    fn runtime() -> Runtime {
        Runtime::find(&[cached("test-models")]).expect("run `scripts/install test-system`")
    }

    #[test]
    fn system_texts_have_the_tokens_and_embeddings_of_the_reference_implementation() {
        let mut encoder = TextEncoder::load(&runtime(), &cached("test-siglip2/siglip2")).unwrap();
        let texts: Vec<_> = reference().filter(|row| !row.1.is_empty()).collect();
        assert_eq!(texts.len(), 8);
        for (text, tokens, expected) in texts {
            let tokens: Vec<i64> = tokens.split(' ').map(|one| one.parse().unwrap()).collect();
            assert_eq!(encoder.vocabulary.encode(text), tokens, "{text}");
            let own = encoder.encode(text).unwrap();
            let cosine: f32 = unit(&own).zip(unit(&expected)).map(|(a, b)| a * b).sum();
            eprintln!("{cosine:.5} {text}");
            assert!(cosine >= 0.999, "{text}: {cosine}");
        }
    }

    #[test]
    fn system_the_stored_embeddings_of_pictures_match_the_reference_implementation() {
        let mut encoder = ImageEncoder::load(&runtime(), &cached("test-siglip2/siglip2")).unwrap();
        for (name, _, expected) in reference().filter(|row| row.1.is_empty()) {
            let jpeg = fs::read(cached("test-pictures").join(name)).unwrap();
            let findings = encoder.analyse(&Picture::decode(&jpeg).unwrap()).unwrap();
            let stored: Embedding = findings.embedding.unwrap();
            let cosine = Description::new(ModelId::built_in(), unit(&expected), CutOff::at(0.0))
                .score(&stored);
            eprintln!("{cosine:.5} {name}");
            assert!(cosine >= 0.999, "{name}: {cosine}");
            assert_eq!(findings.things, [""; 0], "{name}");
        }
    }

    #[test]
    fn every_recorded_text_belongs_to_a_thing() {
        assert_eq!((RECORDED.mean.len(), RECORDED.things.len()), (WIDTH, 9));
        for (id, _, text) in &RECORDED.things {
            assert!(things::all().iter().any(|thing| thing.id == *id), "{id}");
            assert_eq!(text.len(), WIDTH);
        }
    }
}
