//! Compares imports of real photos with exiftool. The photos cannot be distributed with the project, so they come from
//! Debian's packages, and from a folder beside the project if that exists.

use std::collections::HashMap;
use std::path::Path;
use std::process::Command;

use kinfolio_metadata::TakenSource;
use kinfolio_stores::PreviewSize;

use crate::fixtures::House;

/// The values of these tags by path, from tab-separated output; `-` if there is none.
fn exiftool(folder: &Path) -> Option<HashMap<String, [String; 3]>> {
    let output = Command::new("exiftool")
        .args(["-r", "-n", "-q", "-f", "-p"])
        .arg("$Directory/$FileName\t$EXIF:DateTimeOriginal\t$Composite:GPSLatitude\t$Composite:GPSLongitude")
        .arg(folder)
        .output()
        .ok()?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let line = |line: &str| {
        let mut parts = line.split('\t').map(str::to_owned);
        Some((parts.next()?, [parts.next()?, parts.next()?, parts.next()?]))
    };
    Some(text.lines().filter_map(line).collect())
}

#[test]
fn dates_and_positions_of_debians_photos_agree_with_exiftool() {
    if let Some(folder) = harness::tools::real_photos() {
        assert_agrees_with_exiftool(&folder, 20, 4);
    }
}

#[test]
fn dates_and_positions_agree_with_exiftool() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../../../shared/photos");
    let Ok(folder) = folder.canonicalize() else {
        harness::skip::because("no folder of real photos here");
        return;
    };
    assert_agrees_with_exiftool(&folder, 50, 15);
}

/// The least numbers of photos with a date and with a position make sure that something was compared.
fn assert_agrees_with_exiftool(folder: &Path, dated_min: usize, located_min: usize) {
    let house = House::new();
    let import = house.import(&[folder.to_owned()]);
    assert_eq!(import.rejected, []);
    let Some(expected) = exiftool(folder) else {
        harness::skip::because("no exiftool here");
        return;
    };
    let mut dated = 0;
    let mut located = 0;
    for prepared in &import.ready {
        let name = prepared.path.display().to_string();
        let Some([date, lat, lon]) = expected.get(&name) else {
            continue;
        };
        let taken = prepared.metadata.taken;
        if date != "-" {
            let stamp = jiff::Timestamp::from_millisecond(taken.at.wall_ms).unwrap();
            assert_eq!(taken.source, TakenSource::ExifOriginal, "{name}");
            assert_eq!(
                stamp.strftime("%Y:%m:%d %H:%M:%S").to_string(),
                *date,
                "{name}"
            );
            dated += 1;
        }
        let degrees = |text: &String| text.parse::<f64>().ok();
        if let (Some(lat), Some(lon)) = (degrees(lat), degrees(lon)) {
            let found = prepared.metadata.position.expect(&name);
            assert!(
                (found.lat - lat).abs() < 1e-5 && (found.lon - lon).abs() < 1e-5,
                "{name}"
            );
            located += 1;
        }
    }
    assert!(
        dated >= dated_min && located >= located_min,
        "{dated} dated, {located} located"
    );
    // The folder `orientation` contains one image in all eight orientations.
    let turned = import
        .ready
        .iter()
        .filter(|prepared| prepared.folder.ends_with("orientation"));
    for prepared in turned {
        let preview = house.preview(prepared, PreviewSize::Small);
        assert_eq!(
            preview.height() > preview.width(),
            prepared.name.starts_with("portrait"),
            "{}",
            prepared.name
        );
    }
}
