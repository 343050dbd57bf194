//! Reads a folder like Linux's `/sys/class/power_supply`, which has one folder for each battery and power adapter.

use std::fs;
use std::path::{Path, PathBuf};

/// Whether the computer with these supplies runs on its battery.
pub fn is_on_battery(folder: &Path) -> bool {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    // Mice and keyboards have the scope `Device`.
    let supplies: Vec<PathBuf> = entries
        .map(|entry| entry.path())
        .filter(|supply| !has(supply, "scope", "Device"))
        .collect();
    // A worn battery, or one with a charging limit, says "Discharging" although the laptop is plugged in.
    let is_plugged_in = |supply: &PathBuf| {
        (has(supply, "type", "Mains") || has(supply, "type", "USB")) && has(supply, "online", "1")
    };
    // The uninterruptible power supply of a desktop has the type `UPS`.
    let is_discharging =
        |supply: &PathBuf| has(supply, "type", "Battery") && has(supply, "status", "Discharging");
    !supplies.iter().any(is_plugged_in) && supplies.iter().any(is_discharging)
}

fn has(supply: &Path, attribute: &str, value: &str) -> bool {
    fs::read_to_string(supply.join(attribute)).is_ok_and(|text| text.trim() == value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_computer_that_its_own_battery_feeds_is_on_the_battery() {
        const DISCHARGING: &str = "type=Battery status=Discharging";
        let cases: [(&[&str], bool); 8] = [
            (&[], false),
            (&[DISCHARGING], true),
            (&[DISCHARGING, "type=Mains online=0"], true),
            (&[DISCHARGING, "type=Mains online=1"], false),
            (&[DISCHARGING, "type=USB online=1 scope=Device"], true),
            (&["type=Battery status=Full"], false),
            (&["type=Battery status=Discharging scope=Device"], false),
            (&["type=UPS status=Discharging"], false),
        ];
        for (supplies, expected) in cases {
            let folder = tempfile::tempdir().unwrap();
            for (number, attributes) in supplies.iter().enumerate() {
                let supply = folder.path().join(number.to_string());
                fs::create_dir(&supply).unwrap();
                for attribute in attributes.split(' ') {
                    let (name, value) = attribute.split_once('=').unwrap();
                    fs::write(supply.join(name), format!("{value}\n")).unwrap();
                }
            }
            assert_eq!(is_on_battery(folder.path()), expected, "{supplies:?}");
        }
    }
}
