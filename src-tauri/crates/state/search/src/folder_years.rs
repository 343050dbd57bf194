//! Lets a year find a folder only together with another word of that folder's name.
//!
//! `Italy 2019` means when the photos were taken, and not that they are in "Backup 2019/Italy". But `Omas Album 1974`
//! means the folder of that name, whose scans may be from 2021. So the index has a term for each pair of a year and a
//! word in one name. A folder that has only a year as its name, as in "Omas Album/1974", pairs it with its whole path.

use crate::rows;
use crate::words::WordCache;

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
        let years = rows::words(&words.whole).filter(|word| is_year(word));
        for year in years.take(YEARS_MAX) {
            let others = rows::words(&others.whole).filter(|other| *other != year);
            terms.extend(others.map(|other| term(year, other)));
        }
    }
    terms
}
