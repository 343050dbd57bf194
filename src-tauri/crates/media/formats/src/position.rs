//! Positions as files state them.

use kinfolio_metadata::Position;

/// A measured position. Devices that know none write zero for both numbers.
pub(crate) fn measured(lat: f64, lon: f64) -> Option<Position> {
    Position::new(lat, lon).filter(|_| lat != 0.0 || lon != 0.0)
}

/// Converts degrees, minutes and seconds (or hours etc.) to one number. Missing parts count as zero, also those that
/// were not measured (0/0); only the first is necessary.
pub(crate) fn sexagesimal(parts: &[f64]) -> Option<f64> {
    let (first, rest) = parts.split_first().filter(|_| parts.len() <= 3)?;
    let units = [60.0, 3600.0];
    let rest = rest.iter().zip(units).map(|(part, unit)| part / unit);
    let sum = first + rest.filter(|part| !part.is_nan()).sum::<f64>();
    sum.is_finite().then_some(sum)
}

/// Degrees from a text: `41.9`, `41,9`, `N 41° 54' 0"`, or XMP's `41,54.0N`. South and west are negative.
pub fn degrees(text: &str) -> Option<f64> {
    const LETTERS: [char; 4] = ['N', 'E', 'S', 'W'];
    let text = text.trim().to_ascii_uppercase().replace("DEG", " ");
    if let Ok(plain) = text.replace(',', ".").parse::<f64>() {
        return plain.is_finite().then_some(plain);
    }
    let numbers = text.trim_matches(LETTERS).trim();
    // In XMP's form a comma separates the minutes, of which there are less than 60.
    let is_decimal_comma = numbers.contains(['°', '\''])
        || numbers.split_once(',').is_some_and(|(_, rest)| {
            rest.parse()
                .is_ok_and(|minutes: u64| minutes >= 60 || rest.len() > 2)
        });
    let numbers = numbers.replace(',', if is_decimal_comma { "." } else { " " });
    let parts = numbers
        .split([' ', '°', '\'', '"', '′', '″'])
        .filter(|part| !part.is_empty());
    let parts: Vec<f64> = parts
        .take(4)
        .map(|part| part.parse().ok().filter(|part: &f64| part.is_finite()))
        .collect::<Option<_>>()?;
    // Only plain degrees can have a minus sign.
    let degrees = sexagesimal(&parts).filter(|_| parts.len() == 1 || !numbers.contains('-'))?;
    Some(if text.contains(['S', 'W']) {
        -degrees.abs()
    } else {
        degrees
    })
}

/// Whether a text says something, but no degrees.
pub(crate) fn is_unreadable(text: &str) -> bool {
    !text.trim().is_empty() && degrees(text).is_none()
}

/// A number in JSON, also if it is written as such a text.
pub fn json_number(value: &serde_json::Value) -> Option<f64> {
    value.as_f64().or_else(|| degrees(value.as_str()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zero_latitude_and_longitude_mean_an_unknown_position() {
        for (lat, lon, is_known) in [
            (0.0, 0.0, false),
            (-0.0, 0.0, false),
            (0.0, -78.4, true),
            (51.5, 0.0, true),
            (91.0, 0.0, false),
            (f64::NAN, 0.0, false),
        ] {
            assert_eq!(measured(lat, lon).is_some(), is_known, "{lat}, {lon}");
        }
    }

    #[test]
    fn degrees_are_read_as_people_and_programs_write_them() {
        for text in [
            "41.75",
            " 41,75",
            "41,75 N",
            "41,45N",
            "41,45.0E",
            "41,45,0N",
            "N 41.75",
            "41 deg 45' 0\" N",
            "41°45,0′",
        ] {
            assert_eq!(degrees(text), Some(41.75), "{text}");
        }
        for text in ["-41,75", "41,45S", "W 41° 45'"] {
            assert_eq!(degrees(text), Some(-41.75), "{text}");
        }
        for text in ["", "N", "north", "NaN", "1,2,3,4N", "41,-3N"] {
            assert_eq!(degrees(text), None, "{text}");
        }
    }

    #[test]
    fn missing_minutes_and_seconds_are_zero() {
        assert_eq!(sexagesimal(&[52.0, 30.0, 36.0]), Some(52.51));
        assert_eq!(sexagesimal(&[52.0, 30.0, f64::NAN]), Some(52.5));
        assert_eq!(sexagesimal(&[52.5]), Some(52.5));
        assert_eq!(sexagesimal(&[f64::NAN, 30.0]), None);
        assert_eq!(sexagesimal(&[f64::INFINITY]), None);
        assert_eq!(sexagesimal(&[]), None);
        assert_eq!(sexagesimal(&[1.0; 4]), None);
    }
}
