//! Reads the settings that the household shares through the ledger, and derives this device's time zone and placement
//! from them. The settings of this device alone are in `folder/device_settings.rs`.

use jiff::SignedDuration;
use jiff::tz::TimeZone;
use kinfolio_catalog::{Placement, Settings};

use crate::Core;

/// The household's settings, as far as this device knows them.
pub fn settings(core: &Core) -> Settings {
    core.projection().watch_settings().borrow().clone()
}

/// The time zone in these settings, or else that of this device.
pub fn zone_of(settings: &Settings) -> TimeZone {
    let named = settings.time_zone.as_deref();
    let named = named.and_then(|name| TimeZone::get(name).ok());
    named.unwrap_or_else(TimeZone::system)
}

/// Which originals this device keeps.
pub fn placement(core: &Core) -> Placement {
    settings(core).placement(core.device())
}

/// The time zone for a photo that has only a time in UTC and no place. That is the zone of the `browser` that uploads
/// the photo, or else the zone of this device. Servers often run in UTC, so the household's zone replaces a device's
/// UTC.
pub fn zone(core: &Core, browser: Option<TimeZone>) -> TimeZone {
    browser.unwrap_or_else(|| {
        let here = TimeZone::system();
        match household_zone(core) {
            Some(household) if is_utc(&here) => household,
            _ => here,
        }
    })
}

/// The household's time zone, if it is set and this device knows it.
pub fn household_zone(core: &Core) -> Option<TimeZone> {
    TimeZone::get(&settings(core).time_zone?).ok()
}

/// Whether clocks in `zone` show UTC all year. London has the offset 0 only in winter, so two dates are checked.
fn is_utc(zone: &TimeZone) -> bool {
    let now = kinfolio_environment::now();
    let half_a_year = SignedDuration::from_hours(24 * 182);
    [now, now.saturating_sub(half_a_year).unwrap_or(now)]
        .into_iter()
        .all(|at| zone.to_offset(at).is_zero())
}

/// Whether the household allows phones. If that cannot be read, it does not.
pub fn allows_phones(core: &Core) -> bool {
    core.projection().view().allows_phones().unwrap_or(false)
}
