//! Tests of the table of date sources.

use std::time::{Duration, UNIX_EPOCH};

use jiff::tz::TimeZone;

use kinfolio_metadata::WallTime;

use super::*;

/// A moment with ` UTC`, or the known part of a local time.
pub(super) fn show(said: Option<Evidence>) -> String {
    match said {
        None => "none".to_owned(),
        Some(Evidence::Local(at)) => at.known_part(),
        Some(Evidence::Instant(wall_ms)) => {
            let at = WallTime {
                wall_ms,
                ..WallTime::default()
            };
            at.to_string().replace("-00:00", " UTC")
        }
    }
}

fn said(text: &str) -> Option<Evidence> {
    Some(from_iso(text).unwrap())
}

/// What is said about a file that was last modified on 2020-02-20 at noon, imported in Berlin.
struct Case {
    dates: DateSources,
    name: &'static str,
    position: Option<(f64, f64)>,
}

fn dates(dates: DateSources) -> Case {
    Case {
        dates,
        name: "",
        position: None,
    }
}

fn named(name: &'static str, dates: DateSources) -> Case {
    Case {
        dates,
        name,
        position: None,
    }
}

const NONE: DateSources = DateSources {
    sidecar: None,
    sidecar_created: None,
    is_corrected: false,
    is_position_corrected: false,
    original: None,
    xmp: None,
    xmp_created: None,
    digitized: None,
    exif_modified: None,
    gps: None,
    video: None,
    video_duration_ms: None,
    takeout: None,
    of_service: None,
};
const SEATTLE: Option<(f64, f64)> = Some((47.6, -122.3));
const OCEAN: Option<(f64, f64)> = Some((30.0, -40.0));

fn check(case: &Case, source: TakenSource, expected: &str) {
    let zone = TimeZone::get("Europe/Berlin").unwrap();
    let modified = UNIX_EPOCH + Duration::from_secs(1_582_200_000);
    let file = FileDates {
        name: case.name,
        modified: Some(modified),
        zone: &zone,
    };
    let position = case.position.map(|(lat, lon)| Position { lat, lon });
    let taken = case.dates.best(&file, position);
    let shown = (taken.source, taken.at.known_part());
    assert_eq!(
        shown,
        (source, expected.to_owned()),
        "{:?} {:?}",
        case.name,
        case.dates
    );
}

#[test]
fn date_sources_are_used_in_priority_order() {
    let mut all = DateSources {
        original: said("2011-01-01T10:00:00"),
        xmp: said("2012-01-01T10:00:00"),
        sidecar_created: said("2013-01-01T10:00:00"),
        digitized: said("2014-01-01T10:00:00"),
        xmp_created: said("2015-01-01T10:00:00"),
        gps: said("2016-01-01T09:00:00Z"),
        video: said("2017-01-01T09:00:00Z"),
        takeout: said("2018-01-01T09:00:00Z"),
        exif_modified: said("2019-01-01T10:00:00"),
        ..NONE
    };
    // Takeout would correct the others here.
    let takeout = all.takeout.take();
    let name = "IMG_20180201_100000.jpg";
    let at = |year| format!("{year}-01-01T10:00:00-00:00");
    check(&dates(all), TakenSource::ExifOriginal, &at(2011));
    all.original = None;
    check(&dates(all), TakenSource::Xmp, &at(2012));
    all.xmp = None;
    check(&dates(all), TakenSource::Xmp, &at(2013));
    all.sidecar_created = None;
    check(&dates(all), TakenSource::ExifDigitized, &at(2014));
    all.digitized = None;
    check(&dates(all), TakenSource::Xmp, &at(2015));
    all.xmp_created = None;
    check(&dates(all), TakenSource::Gps, "2016-01-01T10:00:00+01:00");
    all.gps = None;
    check(&dates(all), TakenSource::Video, "2017-01-01T10:00:00+01:00");
    (all.video, all.takeout) = (None, takeout);
    check(
        &named(name, all),
        TakenSource::Takeout,
        "2018-01-01T10:00:00+01:00",
    );
    all.takeout = None;
    check(
        &named(name, all),
        TakenSource::FileName,
        "2018-02-01T10:00:00-00:00",
    );
    check(&dates(all), TakenSource::ExifModified, &at(2019));
    check(
        &dates(NONE),
        TakenSource::FileTime,
        "2020-02-20T13:00:00+01:00",
    );
}

#[test]
fn a_corrected_date_overrides_the_camera_date_but_a_repeated_one_does_not() {
    let camera = DateSources {
        original: said("2019-07-31T17:48:27"),
        ..NONE
    };
    let phone = DateSources {
        original: said("2019-07-31T17:48:27-07:00"),
        ..NONE
    };
    let sidecar = |camera: DateSources, text| {
        dates(DateSources {
            sidecar: said(text),
            ..camera
        })
    };
    let takeout = |camera: DateSources, text| {
        dates(DateSources {
            takeout: said(text),
            ..camera
        })
    };
    let here = "2019-07-31T17:48:27-07:00";
    for (case, source, expected) in [
        (
            sidecar(camera, "2018-05-01T10:00:00"),
            TakenSource::Xmp,
            "2018-05-01T10:00:00-00:00",
        ),
        (sidecar(phone, "1965"), TakenSource::Xmp, "1965"),
        // The same moment on other clocks.
        (
            sidecar(phone, "2019-08-01T00:48:27Z"),
            TakenSource::ExifOriginal,
            here,
        ),
        (
            sidecar(phone, "2019-08-01T02:48:27+02:00"),
            TakenSource::ExifOriginal,
            here,
        ),
        (
            sidecar(camera, "2019-08-01T00:48:27Z"),
            TakenSource::ExifOriginal,
            here,
        ),
        (
            sidecar(camera, "2019-07-31T17:48:27-07:00"),
            TakenSource::ExifOriginal,
            here,
        ),
        // The same time, less exactly.
        (
            sidecar(phone, "2019-07-31"),
            TakenSource::ExifOriginal,
            here,
        ),
        (sidecar(phone, "2019"), TakenSource::ExifOriginal, here),
        // No time zone makes these the same moment.
        (
            takeout(camera, "1965-07-04T12:00:00Z"),
            TakenSource::Takeout,
            "1965-07-04T13:00:00+01:00",
        ),
        (
            takeout(camera, "2019-08-01T01:05:00Z"),
            TakenSource::Takeout,
            "2019-08-01T03:05:00+02:00",
        ),
        (
            takeout(phone, "2019-08-01T00:48:27Z"),
            TakenSource::ExifOriginal,
            here,
        ),
        (
            takeout(phone, "2019-07-31T17:48:27Z"),
            TakenSource::ExifOriginal,
            here,
        ),
        (
            takeout(camera, "2019-07-31T15:48:27Z"),
            TakenSource::ExifOriginal,
            "2019-07-31T17:48:27-00:00",
        ),
    ] {
        check(&case, source, expected);
    }
    // A sidecar counts more than Google Photos.
    let both = DateSources {
        sidecar: said("1965-08-12"),
        takeout: said("1965-07-04T12:00:00Z"),
        ..camera
    };
    check(&dates(both), TakenSource::Xmp, "1965-08-12");
}

#[test]
fn a_part_of_a_date_is_completed_within_its_period() {
    let year = DateSources {
        original: said("1965"),
        digitized: said("2015-03-08T10:00:00"),
        takeout: said("2015-03-08T09:00:00Z"),
        ..NONE
    };
    check(&dates(year), TakenSource::ExifOriginal, "1965");
    let finer = DateSources {
        xmp_created: said("1965-08-12"),
        ..year
    };
    check(&dates(finer), TakenSource::Xmp, "1965-08-12");
    // A file's time completes only a day, because copies are often made in the same year.
    let copied = DateSources {
        original: said("2020"),
        ..NONE
    };
    check(&dates(copied), TakenSource::ExifOriginal, "2020");
    check(
        &named("IMG-20200220-WA0001.jpg", NONE),
        TakenSource::FileName,
        "2020-02-20T13:00:00+01:00",
    );
    check(
        &named("IMG-20190721-WA0001.jpg", NONE),
        TakenSource::FileName,
        "2019-07-21",
    );
}

#[test]
fn times_in_utc_become_local() {
    let video = |text, seconds: u64| DateSources {
        video: said(text),
        video_duration_ms: Some(seconds * 1000),
        ..NONE
    };
    let late = video("2019-07-21T22:30:00Z", 20);
    let there = Case {
        position: SEATTLE,
        ..dates(late)
    };
    check(&there, TakenSource::Video, "2019-07-21T15:30:00-07:00");
    check(
        &dates(late),
        TakenSource::Video,
        "2019-07-22T00:30:00+02:00",
    );
    // The clock in the name is that of the place. It shows the beginning, and the video may state its end.
    let name = "20190722_063000.mp4";
    check(
        &named(name, late),
        TakenSource::Video,
        "2019-07-22T06:30:00+08:00",
    );
    let long = video("2019-07-21T22:44:00Z", 14 * 60);
    check(
        &named(name, long),
        TakenSource::Video,
        "2019-07-22T06:30:00+08:00",
    );
    // A day in the name gives no time of day.
    check(
        &named("VID-20190722-WA0001.mp4", late),
        TakenSource::Video,
        "2019-07-22T00:30:00+02:00",
    );
    check(
        &named("VID-20190721-WA0001.mp4", late),
        TakenSource::Video,
        "2019-07-21",
    );
    check(
        &named("VID-20190730-WA0001.mp4", late),
        TakenSource::Video,
        "2019-07-22T00:30:00+02:00",
    );
}

#[test]
fn a_cameras_clock_gets_its_offset() {
    let camera = DateSources {
        original: said("2019-07-31T23:59:30"),
        ..NONE
    };
    let by_gps = |gps| DateSources {
        gps: said(gps),
        ..camera
    };
    let at = |position, dates| Case {
        dates,
        name: "",
        position,
    };
    for (case, expected) in [
        (at(SEATTLE, camera), "2019-07-31T23:59:30-07:00"),
        (
            at(Some((-16.8, 179.99)), camera),
            "2019-07-31T23:59:30+12:00",
        ),
        (
            at(OCEAN, by_gps("2019-07-31T21:58:40Z")),
            "2019-07-31T23:59:30+02:00",
        ),
        // An old position of the satellites.
        (
            at(None, by_gps("2019-07-31T21:50:40Z")),
            "2019-07-31T23:59:30-00:00",
        ),
        (at(OCEAN, camera), "2019-07-31T23:59:30-00:00"),
    ] {
        check(&case, TakenSource::ExifOriginal, expected);
    }
}

#[test]
fn future_capture_dates_are_ignored() {
    let late = DateSources {
        original: said("2199-01-01T10:00:00"),
        sidecar: said("2198-01-01"),
        takeout: said("2197-01-01T10:00:00Z"),
        digitized: said("2014-01-01T10:00:00"),
        ..NONE
    };
    check(
        &dates(late),
        TakenSource::ExifDigitized,
        "2014-01-01T10:00:00-00:00",
    );
    check(
        &named("4006381333931.jpg", NONE),
        TakenSource::FileTime,
        "2020-02-20T13:00:00+01:00",
    );
}
