//! Splits a text into the tokens of SigLIP 2: byte-pair encoding with the publisher's SentencePiece model.
//!
//! The crate `tokenizers` needs the same vocabulary as 34 MB of JSON, and takes seconds and hundreds of megabytes to
//! load it.

use std::ops::Range;

use prost::Message;

use super::TOKENS;

const PADDING: i64 = 0;
const END: i64 = 1;
/// What stands for a space.
const SPACE: &str = "\u{2581}";

#[derive(Message)]
struct Stored {
    #[prost(message, repeated, tag = "1")]
    pieces: Vec<Piece>,
}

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
    /// The text, score and token of each piece, by text.
    pieces: Vec<(Box<str>, f32, u32)>,
    /// The token of the byte 0. The others follow it. They spell characters that have no piece.
    first_byte: i64,
}

impl Vocabulary {
    pub(super) fn decode(bytes: &[u8]) -> Option<Vocabulary> {
        let stored = Stored::decode(bytes).ok()?.pieces;
        let first_byte = stored.iter().position(|one| one.kind == Some(BYTE))? as i64;
        let mut pieces: Vec<_> = (0..)
            .zip(stored)
            .filter(|(_, piece)| piece.kind.is_none_or(|kind| kind == NORMAL))
            .map(|(token, piece)| (piece.text.into_boxed_str(), piece.score, token))
            .collect();
        pieces.sort_unstable_by(|one, other| one.0.cmp(&other.0));
        Some(Vocabulary { pieces, first_byte })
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
        let at = self.pieces.binary_search_by(|one| (*one.0).cmp(text));
        at.ok().map(|at| (self.pieces[at].1, self.pieces[at].2))
    }
}

/// The position of the highest score, the first of equal ones.
fn best(scores: &[Option<f32>]) -> Option<usize> {
    let possible = scores.iter().enumerate();
    let possible = possible.filter_map(|(at, score)| Some((at, (*score)?)));
    possible
        .min_by(|one, other| other.1.total_cmp(&one.1))
        .map(|(at, _)| at)
}
