//! Slows down clients that send wrong tokens or passwords, and logs them.
//!
//! Tokens cannot be guessed, so a wrong one is only answered late, and a right one always works. Passwords can be
//! guessed, so a client has to wait before its next attempt is even looked at.

use std::collections::HashMap;
use std::net::{IpAddr, Ipv6Addr};
use std::sync::atomic::Ordering;
use std::time::Duration;

use kinfolio_monitoring::metrics::COUNTERS;
use parking_lot::Mutex;
use tokio::time::Instant;

/// Mistakes that cost nothing.
const FREE: u32 = 3;
const TOKEN_DELAYS: (Duration, Duration) = (Duration::from_millis(125), Duration::from_secs(1));
const PASSWORD_WAITS: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(15 * 60));
/// Mistakes are forgotten after this time without any.
const MEMORY: Duration = Duration::from_secs(60 * 60);
/// Further clients share one count.
const CLIENTS_MAX: usize = 10_000;

/// The recent mistakes of each client.
#[derive(Default)]
pub struct Throttle {
    tokens: Mutex<Mistakes>,
    passwords: Mutex<Mistakes>,
}

/// The number of mistakes of each client, and when it made the last one.
#[derive(Default)]
struct Mistakes(HashMap<Option<IpAddr>, (u32, Instant)>);

impl Mistakes {
    fn of(&mut self, client: IpAddr, now: Instant) -> &mut (u32, Instant) {
        let is_recent = |last: &Instant| now.saturating_duration_since(*last) < MEMORY;
        let mut key = Some(network(client));
        if self.0.len() >= CLIENTS_MAX && !self.0.contains_key(&key) {
            self.0.retain(|_, (_, last)| is_recent(last));
            key = key.filter(|_| self.0.len() < CLIENTS_MAX);
        }
        let mistakes = self.0.entry(key).or_insert((0, now));
        if !is_recent(&mistakes.1) {
            mistakes.0 = 0;
        }
        mistakes
    }
}

/// One home has all IPv6 addresses that begin with the same 64 bits.
fn network(client: IpAddr) -> IpAddr {
    match client {
        IpAddr::V4(_) => client,
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
    }
}

fn doubled((first, longest): (Duration, Duration), mistakes: u32) -> Duration {
    let doubled = |over: u32| first.saturating_mul(1 << over.min(20)).min(longest);
    mistakes
        .checked_sub(FREE + 1)
        .map_or(Duration::ZERO, doubled)
}

/// A client that goes on is logged less and less often.
fn log(client: IpAddr, what: &str, mistakes: u32) {
    COUNTERS.refused.fetch_add(1, Ordering::Relaxed);
    if mistakes <= 10 || mistakes.is_power_of_two() {
        tracing::warn!(client.ip = %client, attempts = mistakes, "a wrong {what} was refused");
    }
}

impl Throttle {
    /// Returns how long to delay the answer.
    pub fn token_refused(&self, client: IpAddr, what: &str) -> Duration {
        let mut tokens = self.tokens.lock();
        let now = Instant::now();
        let mistakes = tokens.of(client, now);
        *mistakes = (mistakes.0.saturating_add(1), now);
        log(client, what, mistakes.0);
        doubled(TOKEN_DELAYS, mistakes.0)
    }

    /// Notes that a client has sent a right token.
    pub fn token_accepted(&self, client: IpAddr) {
        self.tokens.lock().0.remove(&Some(network(client)));
    }

    /// Counts an attempt as a mistake before it is checked, so that many at once do not help. Returns its number, or
    /// how long the client has to wait.
    pub fn try_password(&self, client: IpAddr, now: Instant) -> Result<u32, Duration> {
        let mut passwords = self.passwords.lock();
        let mistakes = passwords.of(client, now);
        let next = mistakes.1 + doubled(PASSWORD_WAITS, mistakes.0);
        if now < next {
            return Err(next - now);
        }
        *mistakes = (mistakes.0.saturating_add(1), now);
        Ok(mistakes.0)
    }

    /// A right password of a link, or the right code of a TV, only takes back its own attempt. `what` names it.
    pub fn lesser_secret_checked(&self, client: IpAddr, what: &str, is_right: bool) {
        let mut passwords = self.passwords.lock();
        let (mistakes, _) = passwords.of(client, Instant::now());
        if is_right {
            *mistakes = mistakes.saturating_sub(1);
        } else {
            log(client, what, *mistakes);
        }
    }

    /// Notes the result of an attempt that [`Throttle::try_password`] has allowed.
    pub fn password_checked(&self, client: IpAddr, attempt: u32, is_right: bool) {
        if is_right {
            self.passwords.lock().0.remove(&Some(network(client)));
        } else {
            log(client, "password", attempt);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_can_try_about_a_hundred_passwords_a_day() {
        let throttle = Throttle::default();
        let start = Instant::now();
        let tried = (0..86_400_u32).filter(|second| {
            let client = Ipv6Addr::from_bits(0x2001_0db8 << 96 | u128::from(*second));
            let now = start + Duration::from_secs((*second).into());
            throttle.try_password(client.into(), now).is_ok()
        });
        assert!((100..120).contains(&tried.count()));
        assert_eq!(
            throttle.try_password("192.0.2.1".parse().unwrap(), start),
            Ok(1)
        );
    }

    #[test]
    fn the_number_of_clients_is_bounded() {
        let mut mistakes = Mistakes::default();
        let now = Instant::now();
        for n in 0..CLIENTS_MAX as u32 + 5 {
            mistakes.of(IpAddr::V4(n.into()), now).0 += 1;
        }
        assert_eq!(
            (mistakes.0.len(), mistakes.0[&None].0),
            (CLIENTS_MAX + 1, 5)
        );
    }
}
