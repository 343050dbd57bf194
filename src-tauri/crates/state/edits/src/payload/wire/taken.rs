//! Converts capture times and their sources.

use super::proto;
use kinfolio_metadata::{Precision, TakenSource, WallTime};

pub(super) fn time_to_wire(time: WallTime) -> proto::WallTime {
    proto::WallTime {
        wall_ms: time.wall_ms,
        offset_minutes: time.offset_minutes.map(i32::from),
        precision: match time.precision {
            Precision::Time => proto::TimePrecision::Time,
            Precision::Day => proto::TimePrecision::Day,
            Precision::Month => proto::TimePrecision::Month,
            Precision::Year => proto::TimePrecision::Year,
        }
        .into(),
    }
}

pub(super) fn time_from_wire(time: proto::WallTime) -> WallTime {
    let offset_minutes = time
        .offset_minutes
        .and_then(|offset| i16::try_from(offset).ok());
    WallTime {
        wall_ms: time.wall_ms,
        offset_minutes,
        precision: match time.precision() {
            proto::TimePrecision::Time => Precision::Time,
            proto::TimePrecision::Day => Precision::Day,
            proto::TimePrecision::Month => Precision::Month,
            proto::TimePrecision::Year => Precision::Year,
        },
    }
    .clamped()
}

pub(super) fn source_to_wire(source: TakenSource) -> proto::TakenSource {
    match source {
        TakenSource::ExifOriginal => proto::TakenSource::ExifOriginal,
        TakenSource::ExifDigitized => proto::TakenSource::ExifDigitized,
        TakenSource::Gps => proto::TakenSource::Gps,
        TakenSource::Xmp => proto::TakenSource::Xmp,
        TakenSource::Video => proto::TakenSource::Video,
        TakenSource::Takeout => proto::TakenSource::Takeout,
        TakenSource::FileName => proto::TakenSource::FileName,
        TakenSource::ExifModified => proto::TakenSource::ExifModified,
        TakenSource::FolderName => proto::TakenSource::FolderName,
        TakenSource::FileTime => proto::TakenSource::FileTime,
    }
}

pub(super) fn source_from_wire(source: proto::TakenSource) -> TakenSource {
    match source {
        proto::TakenSource::ExifOriginal => TakenSource::ExifOriginal,
        proto::TakenSource::ExifDigitized => TakenSource::ExifDigitized,
        proto::TakenSource::Gps => TakenSource::Gps,
        proto::TakenSource::Xmp => TakenSource::Xmp,
        proto::TakenSource::Video => TakenSource::Video,
        proto::TakenSource::Takeout => TakenSource::Takeout,
        proto::TakenSource::FileName => TakenSource::FileName,
        proto::TakenSource::ExifModified => TakenSource::ExifModified,
        proto::TakenSource::FolderName => TakenSource::FolderName,
        proto::TakenSource::FileTime => TakenSource::FileTime,
    }
}
