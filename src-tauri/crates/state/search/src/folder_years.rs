//! Lets a year find a folder only together with another word of that folder's name.
//!
//! `Italy 2019` means when the photos were taken, and not that they are in "Backup 2019/Italy". But `Omas Album 1974`
//! means the folder of that name, whose scans may be from 2021. So the index has a term for each pair of a year and a
//! word in one name. A folder that has only a year as its name, as in "Omas Album/1974", pairs it with its whole path.

use crate::rows;
use crate::words::{WordCache, Words};

/// Most years of one name that count. Each of them is paired with all other words.
const YEARS_MAX: usize = 4;

pub(crate) fn is_year(word: &str) -> bool {
    word.len() == 4 && word.bytes().all(|byte| byte.is_ascii_digit())
}

/// The term for a year and a word that are in the same name.
pub(crate) fn term(year: &str, word: &str) -> String {
    format!("{year} {word}")
}

/// All terms of a folder's path.
pub(crate) fn terms(path: &str, cache: &mut WordCache) -> Vec<String> {
    let mut terms = Vec::new();
    for name in path.split('/') {
        let words = cache.words(name);
        let others = cache.words(if is_year(name) { path } else { name });
        for year in all(&words).filter(|word| is_year(word)).take(YEARS_MAX) {
            let others = all(&others).filter(|other| *other != year);
            terms.extend(others.map(|other| term(year, other)));
        }
    }
    terms
}

/// With the parts of words, so that `Urlaub 1998` finds "Urlaub1998".
fn all(words: &Words) -> impl Iterator<Item = &str> {
    rows::words(&words.whole).chain(rows::words(&words.parts))
}
