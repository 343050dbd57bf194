//! Parts of words that people type by themselves: `baum` of *Weihnachtsbaum*, `0057` of *DSC00057*, and `24-105` of
//! *EF24-105mm*. They are indexed beside the whole words, behind a mark that no word has.

const MARK: char = '+';
/// Fewest letters of the end of a compound word, and of what comes before it. Shorter ones are in too many words.
pub(crate) const ENDING_CHARS_MIN: usize = 4;
const BEFORE_ENDING_CHARS_MIN: usize = 3;
/// Longer words are no compounds but codes.
const COMPOUND_CHARS_MAX: usize = 32;
/// Cameras count their files with this many digits.
const COUNTER_DIGITS: usize = 4;

/// The words, split further between letters and digits: `eos 6d` and `eos6d` both give `eos`, `6`, `d`.
pub(crate) fn runs(words: &[String]) -> Vec<String> {
    words
        .iter()
        .flat_map(|word| split(word))
        .map(marked)
        .collect()
}

/// The rows of parts for the words of one text.
pub(crate) fn rows(words: &[String]) -> Vec<Vec<String>> {
    let pieces = words.iter().flat_map(|word| split(word));
    let endings = pieces.flat_map(endings).map(|ending| vec![marked(ending)]);
    let has_digits = words
        .iter()
        .any(|word| word.contains(|c: char| c.is_ascii_digit()));
    endings.chain(has_digits.then(|| runs(words))).collect()
}

fn marked(part: &str) -> String {
    format!("{MARK}{part}")
}

fn split(mut word: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let is_number = word.chars().next()?.is_ascii_digit();
        let end = word.find(|c: char| c.is_ascii_digit() != is_number);
        let (run, rest) = word.split_at(end.unwrap_or(word.len()));
        word = rest;
        Some(run)
    })
}

fn endings(run: &str) -> Vec<&str> {
    let length = run.chars().count();
    if run.starts_with(|c: char| c.is_ascii_digit()) {
        let counter = &run[length.saturating_sub(COUNTER_DIGITS)..];
        let mut endings = vec![counter, counter.trim_start_matches('0')];
        endings.retain(|ending| !ending.is_empty() && *ending != run);
        endings.dedup();
        return endings;
    }
    if length > COMPOUND_CHARS_MAX {
        return Vec::new();
    }
    let starts = run
        .char_indices()
        .take((length + 1).saturating_sub(ENDING_CHARS_MIN));
    starts
        .skip(BEFORE_ENDING_CHARS_MIN)
        .map(|(at, _)| &run[at..])
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compound_words_and_codes_are_split_into_parts() {
        let check = |text: &str, expect: &str| {
            let rows: Vec<_> = rows(&crate::fold::tokens(text))
                .iter()
                .map(|row| row.join(" "))
                .collect();
            assert_eq!(rows.join(", "), expect, "{text}");
        };
        check("beach house", "");
        check("Fußball", "+sball, +ball");
        check("DSC00057", "+0057, +57, +dsc +00057");
        check("EF24-105mm", "+ef +24 +105 +mm");
        check("фотоальбом", "+оальбом, +альбом, +льбом, +ьбом");
        check(&"x".repeat(40), "");
    }
}
