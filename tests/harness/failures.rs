//! The failures of a long run with random seeds, sorted into kinds.
//!
//! One fault can fail hundreds of seeds. If a run ended at the first of them, that fault would hide all rarer ones, and
//! if it listed them all, nobody would find the others in the list.

use std::cell::Cell;
use std::fmt::{Display, Formatter};
use std::panic::{self, AssertUnwindSafe};
use std::sync::Once;

/// How many words of a message tell its kind. Later words are mostly details.
const KIND_WORDS_MAX: usize = 16;

/// The shortest id in a message, in hexadecimal digits.
const ID_DIGITS_MIN: usize = 8;

/// What has gone wrong with one seed.
#[derive(Clone, Debug)]
pub struct Fault {
    /// What the check has said.
    pub message: String,
    /// The file and line of a panic. It tells assertions apart that have no message of their own.
    pub place: Option<String>,
}

/// The first example of each kind of failure, in the order in which the kinds were found.
pub struct Failures<T> {
    kinds: Vec<Repeated<T>>,
}

struct Repeated<T> {
    kind: String,
    count: u64,
    example: T,
}

impl Fault {
    /// Runs `work`, and turns its panic into a fault.
    ///
    /// # Errors
    /// It has panicked.
    pub fn catch<T>(work: impl FnOnce() -> T) -> Result<T, Self> {
        thread_local!(static PLACE: Cell<Option<String>> = const { Cell::new(None) });
        static HOOK: Once = Once::new();
        // Only the hook learns where a panic began.
        HOOK.call_once(|| {
            let print = panic::take_hook();
            panic::set_hook(Box::new(move |info| {
                let _ = PLACE.try_with(|place| place.set(info.location().map(ToString::to_string)));
                print(info);
            }));
        });
        panic::catch_unwind(AssertUnwindSafe(work)).map_err(|cause| {
            let text = cause.downcast_ref::<String>().map(String::as_str);
            let text = text.or_else(|| cause.downcast_ref::<&str>().copied());
            Self {
                message: text.unwrap_or("an unknown fault").to_owned(),
                place: PLACE.take(),
            }
        })
    }

    /// What two faults have in common if the same check has failed in the same way. That is the place and the plain
    /// words of the message, without names, numbers, ids, paths and JSON. For example, "PC 2 shows other bytes for
    /// photo 130" and "Here shows other bytes for photo 7" are of one kind.
    #[must_use]
    pub fn kind(&self) -> String {
        let sentence = self.message.split(['\n', '{', '[']).next();
        let words = sentence.unwrap_or_default().split_whitespace();
        let words = words.map(|word| word.trim_matches(['(', ')', ',', ':', ';']));
        let words = words.filter(|word| is_plain(word)).take(KIND_WORDS_MAX);
        Vec::from_iter(self.place.as_deref().into_iter().chain(words)).join(" ")
    }
}

fn is_plain(word: &str) -> bool {
    let is_id = word.len() >= ID_DIGITS_MIN && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    !word.is_empty() && !is_id && word.bytes().all(|byte| byte.is_ascii_lowercase())
}

impl<T> Default for Failures<T> {
    fn default() -> Self {
        Self { kinds: Vec::new() }
    }
}

impl<T: Display> Failures<T> {
    /// Counts a failure. The first of its kind is kept, and printed at once in case the run is ended early.
    pub fn add(&mut self, fault: &Fault, example: T) {
        let kind = fault.kind();
        if let Some(known) = self.kinds.iter_mut().find(|known| known.kind == kind) {
            known.count += 1;
            return;
        }
        eprintln!("A new kind of failure:\n{example}\n");
        self.kinds.push(Repeated {
            kind,
            count: 1,
            example,
        });
    }

    /// Replaces the example of each kind, for instance with a shorter one.
    #[must_use]
    pub fn map(self, better: impl Fn(T) -> T) -> Self {
        let kinds = self.kinds.into_iter().map(|known| Repeated {
            example: better(known.example),
            ..known
        });
        Self {
            kinds: kinds.collect(),
        }
    }

    /// Ends a run.
    ///
    /// # Panics
    /// A seed has failed. The message lists each kind once.
    #[track_caller]
    pub fn expect_none(&self) {
        assert!(self.kinds.is_empty(), "{self}");
    }
}

impl<T: Display> Display for Failures<T> {
    fn fmt(&self, to: &mut Formatter<'_>) -> std::fmt::Result {
        let all = self.kinds.len();
        for (number, Repeated { count, example, .. }) in (1..).zip(&self.kinds) {
            let seeds = if *count == 1 { "seed" } else { "seeds" };
            writeln!(
                to,
                "== Failure {number} of {all}, in {count} {seeds}\n{example}"
            )?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::{Failures, Fault};

    #[test]
    fn each_kind_is_listed_once_with_its_first_example() {
        let mut failures = Failures::default();
        for message in [
            "Here shows other bytes for photo 130 (0a1b2c3d)",
            "waited in vain until all agree: the backup is {\"trouble\": \"it is gone\"}",
            "PC 2 shows other bytes for photo 7 (abcdefab)",
            "waited in vain until all agree: the backup is {\"waiting\": 2}",
            "waited in vain until all agree: tip is 12",
        ] {
            let fault = Fault {
                message: message.to_owned(),
                place: None,
            };
            failures.add(&fault, message);
        }
        assert_eq!(
            failures.to_string(),
            "== Failure 1 of 3, in 2 seeds\n\
             Here shows other bytes for photo 130 (0a1b2c3d)\n\
             == Failure 2 of 3, in 2 seeds\n\
             waited in vain until all agree: the backup is {\"trouble\": \"it is gone\"}\n\
             == Failure 3 of 3, in 1 seed\n\
             waited in vain until all agree: tip is 12\n"
        );
        assert!(Fault::catch(|| failures.expect_none()).is_err());
    }

    #[test]
    fn assertions_without_a_message_are_told_apart_by_their_place() {
        let first = |number: u32| Fault::catch(|| assert_eq!(number, 0)).unwrap_err();
        let second = |number: u32| Fault::catch(|| assert_eq!(number, 0)).unwrap_err();
        assert_eq!(first(1).kind(), first(2).kind());
        assert_ne!(first(1).kind(), second(1).kind());
    }
}
