//! Finds devices whose clock is wrong, so that the status can warn about them. Every device reports its time, and the
//! median of the devices within reach is considered right. No decision depends on the result.

use std::collections::BTreeMap;

use kinfolio_chain::DeviceId;

/// The tolerated difference in milliseconds. It is harmless, and messages take time.
const OFF_MAX_MS: i64 = 10 * 60 * 1000;

/// The devices with a wrong clock, and how far each is ahead in milliseconds; negative if it is behind. `others` says
/// how far the clock of each connected peer is ahead of this device's clock.
///
/// With two devices nobody knows which clock is wrong, so each device reports the other.
pub(super) fn wrong_clocks(
    me: DeviceId,
    others: &BTreeMap<DeviceId, i64>,
) -> BTreeMap<DeviceId, i64> {
    let all = others.iter().map(|(&device, &ahead)| (device, ahead));
    let all: Vec<_> = all.chain([(me, 0)]).collect();
    let mut sorted: Vec<_> = all.iter().map(|&(_, ahead)| ahead).collect();
    sorted.sort_unstable();
    let median = match sorted.len() {
        0..=2 => 0,
        count => sorted[(count - 1) / 2],
    };
    let ahead = all
        .into_iter()
        .map(|(device, ahead)| (device, ahead.saturating_sub(median)));
    ahead
        .filter(|(_, ahead)| ahead.unsigned_abs() > OFF_MAX_MS.unsigned_abs())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const YEAR: i64 = 365 * 86_400_000;
    const MINUTE: i64 = 60_000;

    fn id(n: u8) -> DeviceId {
        DeviceId([n; 16])
    }

    #[test]
    fn the_clock_that_differs_from_the_majority_is_flagged_on_every_device() {
        let check = |others: &[i64], expected: &[(u8, i64)], why: &str| {
            let others = (1..).zip(others).map(|(n, &ahead)| (id(n), ahead));
            let expected = expected.iter().map(|&(n, ahead)| (id(n), ahead));
            assert_eq!(
                wrong_clocks(id(0), &others.collect()),
                expected.collect(),
                "{why}"
            );
        };
        check(&[], &[], "nobody to compare with");
        check(&[9 * MINUTE, -9 * MINUTE], &[], "a little is no harm");
        check(&[YEAR], &[(1, YEAR)], "of two, the other one");
        check(&[-YEAR], &[(1, -YEAR)], "of two, the other one, behind");
        check(&[1000, YEAR], &[(2, YEAR - 1000)], "one of three");
        check(&[YEAR, YEAR], &[(0, -YEAR)], "this one of three");
        check(&[-YEAR, -YEAR], &[(0, YEAR)], "this one of three, ahead");
        check(&[0, 0, YEAR], &[(3, YEAR)], "one of four, ahead");
        check(&[0, 0, -YEAR], &[(3, -YEAR)], "one of four, behind");
        check(
            &[i64::MIN, i64::MAX, 0],
            &[(1, i64::MIN), (2, i64::MAX)],
            "nonsense is survived",
        );
    }
}
