//! Orders photos that share a date by the numbers in their names.
//!
//! A person dates a box of scans "1974", and all of them then have the same time. Their ids are hashes, which would
//! shuffle them. The key has a fixed size, because the search index stores it and cursors contain it.

use crate::photo::PhotoFile;

/// The upper bits of a key say to which series a name belongs, and these lower ones hold its numbers.
const NUMBER_BITS: u32 = 96;
/// A number is stored after its length in bits, so that 10 follows 9.
const LENGTH_BITS: u32 = 6;

/// Sorts photos with the same time, the first of a series first. It is 0 for a time that a clock has given to the
/// second, because such photos are many and rarely share their times.
pub fn of(photo: &PhotoFile) -> u128 {
    let is_round = photo.taken_at.wall_ms % 60_000 == 0;
    if is_round || photo.taken_by_hand {
        key(&photo.folder, &photo.name)
    } else {
        0
    }
}

/// A series has the same letters in its folder and before the first number of its names, as `01 Oma.jpg` and
/// `02 Opa.jpg` do. Within it, the folder's last number counts first, as in `Film 2`, and then the numbers in the name,
/// as far as they fit. A name without a number is before all series, so `Scan.jpg` comes before `Scan (2).jpg`.
fn key(folder: &str, name: &str) -> u128 {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    if numbers(stem).next().is_none() {
        return 0;
    }
    let lead = stem.chars().take_while(|c| !c.is_ascii_digit());
    let letters = folder.chars().chain(lead).filter(|c| c.is_alphabetic());
    // FNV-1a, which is the same on every device and in every version.
    let series = letters
        .flat_map(char::to_lowercase)
        .fold(0x811c_9dc5_u32, |hash, letter| {
            (hash ^ u32::from(letter)).wrapping_mul(0x0100_0193)
        });
    let mut key = u128::from(series);
    let mut room = NUMBER_BITS;
    let mut push = |value: u64, bits: u32| {
        let taken = bits.min(room);
        key = (key << taken) | (u128::from(value) >> (bits - taken));
        room -= taken;
    };
    for number in numbers(folder).last().into_iter().chain(numbers(stem)) {
        let bits = number.ilog2();
        push(bits.into(), LENGTH_BITS);
        // The length tells where the highest bit is.
        push(number ^ (1 << bits), bits);
    }
    key << room
}

/// The numbers in a text, each plus 2, so that a name with the number 0 follows one without a number.
fn numbers(text: &str) -> impl Iterator<Item = u64> {
    let runs = text.split(|c: char| !c.is_ascii_digit());
    runs.filter(|run| !run.is_empty())
        .map(|run| run.parse().unwrap_or(u64::MAX).saturating_add(2))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_series_is_in_the_order_of_its_numbers() {
        for series in [
            "/scan1.jpg|/Scan2.tif|/scan9.jpg|/scan10.jpg|/scan0011.jpg",
            "/Scan.jpg|/Scan 0.jpg|/Scan (2).jpg|/Scan (2)-1.jpg|/Scan (12).jpg",
            "Oma/01 Zoo.jpg|Oma/02 Haus.jpg|Oma/10.jpg",
            "Film 1/35.jpg|Film 1/36.jpg|Film 2/01.jpg|Film 10/01.jpg",
            "Album 1974/Scan_20210304_153012_001.jpg|Album 1974/Scan_20210304_153012_002.jpg",
            "/1.jpg|/99999999999999999999999999-99999999999999999999999999.jpg",
        ] {
            let paths = series.split('|').map(|path| path.split_once('/').unwrap());
            let keys = Vec::from_iter(paths.map(|(folder, name)| key(folder, name)));
            assert!(keys.is_sorted_by(|one, next| one < next), "{series}");
        }
    }

    #[test]
    fn two_series_are_not_mixed() {
        let mut names = ["a1", "b1", "a2", "b2"];
        names.sort_by_key(|name| key("", name));
        assert_eq!(names[0][..1], names[1][..1]);
    }
}
