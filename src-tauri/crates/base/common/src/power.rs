//! Whether this computer runs on its battery.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Whether it does. A computer that does not say counts as plugged in. This may start a program.
pub fn is_on_battery() -> bool {
    match std::env::consts::OS {
        "macos" => {
            let output = Command::new("/usr/bin/pmset").args(["-g", "batt"]).output();
            output.is_ok_and(|output| {
                String::from_utf8_lossy(&output.stdout).contains("'Battery Power'")
            })
        }
        #[cfg(windows)]
        "windows" => crate::platform::is_on_battery(),
        _ => {
            let folder = std::env::var_os("KINFOLIO_POWER_SUPPLY");
            is_discharging(
                &folder.map_or_else(|| PathBuf::from("/sys/class/power_supply"), PathBuf::from),
            )
        }
    }
}

fn is_discharging(supplies: &Path) -> bool {
    fs::read_dir(supplies)
        .into_iter()
        .flatten()
        .flatten()
        .any(|supply| {
            let is = |file, value| {
                fs::read_to_string(supply.path().join(file)).is_ok_and(|text| text.trim() == value)
            };
            // The batteries of mice and keyboards have the scope `Device`.
            is("type", "Battery") && is("status", "Discharging") && !is("scope", "Device")
        })
}

#[cfg(test)]
mod tests {
    use std::fs;

    #[test]
    fn only_the_discharging_battery_of_the_computer_counts() {
        for (status, scope, counts) in [
            ("Discharging", "", true),
            ("Full", "", false),
            ("Discharging", "Device", false),
        ] {
            let folder = tempfile::tempdir().unwrap();
            let battery = folder.path().join("BAT0");
            fs::create_dir(&battery).unwrap();
            for (file, text) in [("type", "Battery"), ("status", status), ("scope", scope)] {
                fs::write(battery.join(file), format!("{text}\n")).unwrap();
            }
            assert_eq!(super::is_discharging(folder.path()), counts);
        }
    }
}
