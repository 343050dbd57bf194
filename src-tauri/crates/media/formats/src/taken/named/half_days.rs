//! The words with which a 12-hour clock tells the morning from the afternoon. A Mac writes them into the names of
//! screenshots in its own language, and so do messengers.

/// The words in lower case, after the first of the twelve hours that they can mean. Chinese also has words for the
/// hours around noon and for the evening.
const WORDS: [(u8, &str); 4] = [
    (
        0,
        "am|a.m|a. m|vorm|오전|上午|午前|凌晨|清晨|早上|π.μ|öö|ص|ق.ظ|לפנה״צ|पूर्वाह्न|ก่อนเที่ยง",
    ),
    (6, "中午"),
    (
        12,
        "pm|p.m|p. m|nachm|오후|下午|午後|傍晚|μ.μ|ös|م|ب.ظ|אחה״צ|अपराह्न|หลังเที่ยง",
    ),
    (15, "晚上"),
];

/// The hour from 0 to 23, if such a word stands directly before or after the time.
pub(super) fn hour(before: &str, hour: u8, after: &str) -> Option<u8> {
    let (before, lower) = (before.to_lowercase(), after.to_lowercase());
    let before = before.trim_end_matches([' ', '_', '-', '.']);
    let lower = lower.trim_start_matches([' ', '_', '-']);
    // The German `am` of `12.30.00 am Strand` means "at the".
    let is_sentence = after
        .strip_prefix(" am ")
        .is_some_and(|rest| rest.starts_with(char::is_uppercase));
    // `Amsterdam` is no such word, but Chinese needs no space in `21日下午`.
    let continues = |letter: char| letter.is_alphabetic() && !['日', '일'].contains(&letter);
    let stands = |word: &str| {
        before
            .strip_suffix(word)
            .is_some_and(|rest| !rest.ends_with(continues))
            || !is_sentence
                && lower
                    .strip_prefix(word)
                    .is_some_and(|rest| !rest.starts_with(continues))
    };
    let (first, _) = WORDS
        .iter()
        .find(|(_, words)| words.split('|').any(stands))?;
    (hour <= 12).then(|| (first + (hour + 24 - first) % 12) % 24)
}
