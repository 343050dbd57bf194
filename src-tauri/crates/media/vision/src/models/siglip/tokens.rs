//! Splits a text into the tokens of SigLIP 2: byte-pair encoding with the publisher's SentencePiece model.
//!
//! The crate `tokenizers` needs the same vocabulary as 34 MB of JSON, and takes seconds and hundreds of megabytes to
//! load it.

use std::ops::Range;

use prost::Message;

use super::TOKENS;

const PIECES: u32 = 256_000;
const PADDING: i64 = 0;
const END: i64 = 1;
/// What stands for a space.
const SPACE: &str = "\u{2581}";
/// The file is a protobuf message that begins with its pieces. This is the key of that field.
const PIECE_KEY: u8 = 0x0a;

#[derive(Message)]
struct Piece {
    #[prost(string, tag = "1")]
    text: String,
    /// Of two possible merges, the one with the higher score comes first.
    #[prost(float, tag = "2")]
    score: f32,
    #[prost(int32, optional, tag = "3")]
    kind: Option<i32>,
}

const NORMAL: i32 = 1;
const BYTE: i32 = 6;

pub(super) struct Vocabulary {
    /// The texts of all pieces, joined.
    texts: String,
    /// The text, score and token of each piece, by text.
    pieces: Vec<(Range<u32>, f32, u32)>,
    /// The token of the byte 0. The others follow it. They spell characters that have no piece.
    first_byte: i64,
}

impl Vocabulary {
    pub(super) fn decode(mut bytes: &[u8]) -> Option<Vocabulary> {
        let mut texts = String::new();
        let mut pieces = Vec::new();
        let mut first_byte = None;
        let mut token = 0_u32;
        while *bytes.split_off_first()? == PIECE_KEY {
            let piece = Piece::decode_length_delimited(&mut bytes).ok()?;
            match piece.kind.unwrap_or(NORMAL) {
                NORMAL => {
                    let start = texts.len() as u32;
                    texts.push_str(&piece.text);
                    pieces.push((start..texts.len() as u32, piece.score, token));
                }
                BYTE => first_byte = first_byte.or(Some(token)),
                _ => {}
            }
            token += 1;
        }
        if token != PIECES {
            return None;
        }
        pieces.sort_unstable_by_key(|one| slice(&texts, &one.0));
        Some(Vocabulary {
            texts,
            pieces,
            first_byte: first_byte?.into(),
        })
    }

    /// Exactly [`TOKENS`] tokens.
    pub(super) fn encode(&self, text: &str) -> Vec<i64> {
        let words: Vec<_> = text.split_whitespace().collect();
        let text = words.join(SPACE).to_lowercase();
        let mut parts: Vec<Range<usize>> = text
            .char_indices()
            .map(|(at, letter)| at..at + letter.len_utf8())
            .collect();
        let merged = |one: &Range<usize>, next: &Range<usize>| {
            self.piece(&text[one.start..next.end]).map(|piece| piece.0)
        };
        // For each part but the last, the score of merging it with the next one.
        let mut scores: Vec<_> = parts
            .windows(2)
            .map(|two| merged(&two[0], &two[1]))
            .collect();
        while let Some(at) = best(&scores) {
            parts[at].end = parts.remove(at + 1).end;
            scores.remove(at);
            for at in at.saturating_sub(1)..scores.len().min(at + 1) {
                scores[at] = merged(&parts[at], &parts[at + 1]);
            }
        }
        let mut tokens = Vec::new();
        for part in parts.into_iter().map(|part| &text[part]) {
            match self.piece(part) {
                Some((_, token)) => tokens.push(token.into()),
                None => tokens.extend(part.bytes().map(|byte| self.first_byte + i64::from(byte))),
            }
        }
        tokens.truncate(TOKENS - 1);
        tokens.push(END);
        tokens.resize(TOKENS, PADDING);
        tokens
    }

    fn piece(&self, text: &str) -> Option<(f32, u32)> {
        let at = self
            .pieces
            .binary_search_by_key(&text, |one| slice(&self.texts, &one.0));
        at.ok().map(|at| (self.pieces[at].1, self.pieces[at].2))
    }
}

fn slice<'a>(texts: &'a str, range: &Range<u32>) -> &'a str {
    &texts[range.start as usize..range.end as usize]
}

/// The position of the highest score, the first of equal ones.
fn best(scores: &[Option<f32>]) -> Option<usize> {
    let possible = scores.iter().enumerate();
    let possible = possible.filter_map(|(at, score)| Some((at, (*score)?)));
    possible
        .min_by(|one, other| other.1.total_cmp(&one.1))
        .map(|(at, _)| at)
}

#[cfg(test)]
mod tests {
    use super::Vocabulary;
    use crate::models::cached;

    #[test]
    fn system_a_vocabulary_that_ends_early_is_refused() {
        let whole = std::fs::read(cached("test-siglip2/siglip2/tokenizer.model")).unwrap();
        assert!(Vocabulary::decode(&whole).is_some());
        for length in 50_000..50_040 {
            assert!(Vocabulary::decode(&whole[..length]).is_none());
            assert!(Vocabulary::decode(&[&whole[..length], &[0; 100]].concat()).is_none());
        }
    }
}
