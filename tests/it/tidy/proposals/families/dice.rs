//! Random choices from a seed.

use harness::prng::Prng;

pub struct Dice(Prng);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Self(Prng::new(seed))
    }

    /// A number from `least` to `most`, both included.
    pub fn between(&mut self, least: i64, most: i64) -> i64 {
        least + self.0.below((most - least + 1) as u64) as i64
    }

    /// True in so many of a hundred cases.
    pub fn chance(&mut self, percent: i64) -> bool {
        self.between(0, 99) < percent
    }

    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.0.below(all.len() as u64) as usize]
    }

    /// A number from `-most` to `most`.
    pub fn around(&mut self, most: f64) -> f64 {
        self.between(-1000, 1000) as f64 / 1000.0 * most
    }
}
