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
