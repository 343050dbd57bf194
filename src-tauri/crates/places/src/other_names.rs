//! Other names of towns and regions, such as Florenz for Florence. `scripts/place-names.py` writes the table.

use std::sync::LazyLock;

/// Each line has a name in lower case and without accents, and after tabs the usual names. The lines are sorted.
static LINES: LazyLock<Vec<&str>> =
    LazyLock::new(|| include_str!("../data/other-names.tsv").lines().collect());

/// The usual names of the towns and regions that are also called `name`. Its words are in lower case, without accents
/// and separated by one space.
pub fn usual_names(name: &str) -> impl Iterator<Item = &'static str> + use<> {
    let found = LINES.binary_search_by_key(&Some(name), |line| line.split('\t').next());
    let line = found.map_or("", |at| LINES[at]);
    line.split('\t').skip(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_is_found() {
        for line in LINES.iter() {
            let (name, usual) = line.split_once('\t').unwrap();
            assert!(usual_names(name).eq(usual.split('\t')), "{line}");
        }
        assert!(usual_names("florenz").eq(["Florence"]));
        assert_eq!(usual_names("").chain(usual_names("zzz")).count(), 0);
    }
}
