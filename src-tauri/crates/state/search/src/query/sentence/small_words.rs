//! The words of English and German that say nothing about a photo by themselves.

use crate::fold;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Small {
    And,
    Or,
    With,
    Without,
    /// Like `Without`, but it can also begin a description.
    No,
    /// It stays in a description if it stands between two of its words.
    Link,
    /// It is about searching, and never part of a description.
    Filler,
}

const PHOTOS: &str = "photo photos picture pictures pic pics image images foto fotos bild bilder";

/// Without case and accents.
const SMALL: [(&str, Small); 8] = [
    (PHOTOS, Small::Filler),
    ("and und plus sowie", Small::And),
    ("or nor oder noch", Small::Or),
    ("with mit", Small::With),
    (
        "without except excluding neither ohne ausser weder",
        Small::Without,
    ),
    ("no not nicht kein keine keinen keinem keiner", Small::No),
    (
        "a an the of in on at to from by for into onto near under over behind beside between during around next \
        inside outside is are was were my our his her their some while when as \
        der die das den dem des ein eine einer einem einen eines im am ins ans vom von zum zur zu auf aus bei beim \
        fur vor hinter neben unter uber zwischen nach um wahrend ist sind waren als \
        mein meine meiner meinem meinen unser unsere unserer unserem unseren sein seine seiner seinem seinen \
        ihr ihre ihrer ihrem ihren",
        Small::Link,
    ),
    (
        "show showing find search me all only but please taken \
        together where which that year i you we he she they want would could look looking there any either both \
        zeig zeige finde suche mir alle nur aber bitte aufgenommen zusammen wo jahr \
        ich du wir es gibt kannst mochte sehen suchen nahe entweder beide sowohl auch",
        Small::Filler,
    ),
];

/// What cameras put into the names of files, and their endings.
const OF_FILE_NAMES: &str = "img dsc dscf dscn dcim pxl vid mvi gopr dji jpg jpeg png heic gif tif tiff webp dng nef \
    arw mov avi pdf";

pub(super) fn of(word: &str) -> Option<Small> {
    let word = ["'s", "’s"]
        .iter()
        .find_map(|ending| word.strip_suffix(ending))
        .unwrap_or(word);
    let [word] = &fold::tokens(word)[..] else {
        return None;
    };
    let mut kinds = SMALL.iter();
    kinds
        .find(|(words, _)| words.split_whitespace().any(|one| one == word))
        .map(|(_, kind)| *kind)
}

pub(super) fn means_photos(word: &str) -> bool {
    PHOTOS
        .split_whitespace()
        .any(|one| one.eq_ignore_ascii_case(word))
}

/// Whether the second of three words belongs to a request. Elsewhere `can` and `See` describe something.
pub(super) fn is_request(words: [&str; 3]) -> bool {
    matches!(
        words.map(fold::fold).each_ref().map(String::as_str),
        [_, "can", "you" | "i"]
            | ["to" | "i", "see" | "like", _]
            | [_, "like", "to"]
            | ["ich", "will", _]
    )
}

pub(super) fn is_of_file_names(word: &str) -> bool {
    OF_FILE_NAMES
        .split_whitespace()
        .any(|one| one.eq_ignore_ascii_case(word))
}
