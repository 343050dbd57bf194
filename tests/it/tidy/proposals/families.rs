//! Invented families that differ in clocks, zones, scanners, folders and travels, and how well Tidy up sorts them.
//!
//! They are made without knowledge of the rules, so keep them that way: do not change a family to suit a rule.
//! `KINFOLIO_FAMILIES=3..12` judges the seeds from 3 to 11. The seeds `7701..7731` are held out for the figures in the
//! docs: never tune with them. From the seed 100,000 on, families also change planes and leave phones in flight mode.

mod calendar;
mod devices;
mod dice;
mod family;
mod files;
mod folders;
mod judge;
mod photos;
mod tidying;
mod world;

use std::ops::Range;

use judge::Figures;

/// The limits in percent, for the sum over all seeds. The goal for trips is 95, which the rules do not reach.
const LEAST_DATED_OR_ASKED: f64 = 98.0;
const MOST_ASKED_IN_VAIN: f64 = 2.0;
const LEAST_RIGHT_TRIPS: f64 = 75.0;
const MOST_SPOILED: f64 = 0.1;

/// The families of an ordinary run, which are small.
const USUAL_SEEDS: Range<u64> = 1..3;

fn seeds() -> Range<u64> {
    let Ok(range) = std::env::var("KINFOLIO_FAMILIES") else {
        return USUAL_SEEDS;
    };
    let (from, to) = range.split_once("..").expect("a range such as 3..12");
    from.parse().unwrap()..to.parse().unwrap()
}

#[test]
fn families_of_many_kinds_get_their_dates_places_and_trips() {
    let mut sum = Figures::default();
    assert!(!seeds().is_empty());
    for seed in seeds() {
        let is_small = USUAL_SEEDS.contains(&seed);
        let pile = photos::invent(seed, is_small);
        assert!(!is_small || pile.files() < 500);
        let (figures, misses) = judge::judge(&pile, &tidying::tidy(&pile));
        println!("seed {seed}: {} files, {}", pile.files(), pile.about);
        for miss in misses {
            println!("  {miss}");
        }
        println!("seed {seed}: {figures}");
        sum.add(&figures);
    }
    println!("seeds {:?}, generated data: {sum}", seeds());
    assert!(sum.dated_or_asked.percent() >= LEAST_DATED_OR_ASKED);
    assert!(sum.asked_in_vain.percent() <= MOST_ASKED_IN_VAIN);
    assert!(sum.right_trips.percent() >= LEAST_RIGHT_TRIPS);
    assert!(sum.spoiled.percent() <= MOST_SPOILED);
}
