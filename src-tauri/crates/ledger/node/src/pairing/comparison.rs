//! Check words for two devices that share no secret: a numeric comparison with a commitment, as in Bluetooth and ZRTP.
//!
//! The new device commits to a nonce, the inviter answers with its own, and then the new device reveals the first. The
//! words are a hash of both nonces and of the ids that both have proven by TLS. A relay in the middle has other ids,
//! and must choose each of its nonces before it knows the other one. So it cannot search for equal words: each attempt
//! gives it one chance in 2³³.
//!
//! `Newcomer::meet` and `Invitations` are the two sides. Without this scheme, a stranger on the same Wi-Fi could sit
//! between them and make both screens show the same words.

use kinfolio_chain::DeviceId;
use kinfolio_transport::{Commitment, Nonce};
use sha2::{Digest, Sha256};

use crate::invitation::words_of;

/// How many commitments one invitation answers.
const ATTEMPTS_MAX: usize = 3;

/// The ids of the two devices on a connection, as TLS has proven them.
#[derive(Clone, Copy, Debug)]
pub(super) struct Ends {
    pub(super) inviter: DeviceId,
    pub(super) newcomer: DeviceId,
}

impl Ends {
    /// The hash with which the new device commits to its nonce without revealing it.
    pub(super) fn commitment(self, of_newcomer: &Nonce) -> Commitment {
        self.hash("kinfolio nearby commitment v1\0")
            .chain_update(of_newcomer)
            .finalize()
            .into()
    }

    /// The words that both devices show.
    pub(super) fn check_words(self, of_newcomer: &Nonce, of_inviter: &Nonce) -> String {
        let hash = self.hash("kinfolio nearby check words v1\0");
        words_of(
            &hash
                .chain_update(of_newcomer)
                .chain_update(of_inviter)
                .finalize(),
        )
    }

    fn hash(self, purpose: &str) -> Sha256 {
        Sha256::new()
            .chain_update(purpose)
            .chain_update(self.inviter.0)
            .chain_update(self.newcomer.0)
    }
}

/// The commitments that one invitation has answered, each with the inviter's nonce.
#[derive(Debug, Default)]
pub(super) struct Attempts(Vec<(Commitment, Nonce)>);

impl Attempts {
    pub(super) fn are_left(&self) -> bool {
        self.0.len() < ATTEMPTS_MAX
    }

    /// Counts an attempt, whether or not it is ever finished, and returns the inviter's nonce.
    pub(super) fn answer(&mut self, commitment: Commitment) -> Nonce {
        assert!(self.are_left(), "each attempt is a chance for a relay");
        let nonce = kinfolio_environment::random();
        self.0.push((commitment, nonce));
        nonce
    }

    /// The check words, if the new device has committed to the nonce that it reveals.
    pub(super) fn check_words(&self, ends: Ends, revealed: &Nonce) -> Option<String> {
        let commitment = ends.commitment(revealed);
        let (_, nonce) = self
            .0
            .iter()
            .find(|(answered, _)| *answered == commitment)?;
        Some(ends.check_words(revealed, nonce))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENDS: Ends = Ends {
        inviter: DeviceId([1; 16]),
        newcomer: DeviceId([2; 16]),
    };

    #[test]
    fn only_the_committed_nonce_between_the_same_devices_gives_words() {
        let mut attempts = Attempts::default();
        let answer = attempts.answer(ENDS.commitment(&[7; 32]));
        let words = ENDS.check_words(&[7; 32], &answer);
        assert_eq!(attempts.check_words(ENDS, &[7; 32]), Some(words.clone()));
        assert_eq!(attempts.check_words(ENDS, &[8; 32]), None);
        let relay = DeviceId([3; 16]);
        for other in [
            Ends {
                inviter: relay,
                ..ENDS
            },
            Ends {
                newcomer: relay,
                ..ENDS
            },
        ] {
            assert_eq!(attempts.check_words(other, &[7; 32]), None);
            assert_ne!(other.check_words(&[7; 32], &answer), words);
        }
    }
}
