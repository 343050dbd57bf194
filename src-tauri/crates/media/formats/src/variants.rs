//! Tells by its name whether a file is a variant of another one: `x-edited.jpg`, a Pixel's second file, the back of a
//! scan. The catalogue decides whether that other file exists and fits.

use kinfolio_metadata::{Grouping, Kind, Metadata, Variant};
use unicode_normalization::UnicodeNormalization;

use crate::endings::PICTURES;

/// Suffixes of edited photos, in the languages of Google Photos.
pub(crate) const EDITED: [&str; 27] = [
    "-edited",
    "-bearbeitet",
    "-modifié",
    "-modifie",
    "-modificato",
    "-modificado",
    "-editado",
    "-ha editado",
    "-editada",
    "-editat",
    "-ha editat",
    "-bewerkt",
    "-edytowane",
    "-redigerad",
    "-redigeret",
    "-redigert",
    "-muokattu",
    "-upraveno",
    "-upravené",
    "-szerkesztett",
    "-düzenlendi",
    "-изменено",
    "-отредактировано",
    "-編集済み",
    "-已修改",
    "-已編輯",
    "-수정됨",
];

/// Those of osxphotos, Shotwell and Lightroom.
const EDITED_ELSEWHERE: [&str; 4] = ["_edited", "_bearbeitet", "_modified", "-edit"];

/// Completes what another program's library says about a file with what its name says.
pub fn grouping(name: &str, metadata: &Metadata, listed: Grouping) -> Grouping {
    if metadata.kind == Kind::File {
        return listed;
    }
    let name = name.to_lowercase();
    let stem = name.rsplit_once('.').map_or(&*name, |(stem, _)| stem);
    let may_be_scan = metadata.kind == Kind::Photo
        && metadata.exposure.exposure_time_s.is_none()
        && metadata.exposure.f_number.is_none();
    let found = edited(stem, metadata.kind)
        .or_else(|| of_pixel(stem))
        .or_else(|| of_dvd(&name))
        .or_else(|| of_shotwell(stem))
        .or_else(|| of_scan(stem).filter(|_| may_be_scan));
    match found {
        // In a library, an original may well be called `x-edited.jpg`.
        Some((stem, variant)) if listed.asset.is_empty() || listed.variant == variant => Grouping {
            stem,
            variant,
            ..listed
        },
        _ => listed,
    }
}

/// The stem that the files of a photo have in common, and which of them this one is.
type Found = Option<(String, Variant)>;

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn edited(stem: &str, kind: Kind) -> Found {
    // The catalogue knows this name for photos.
    if kind == Kind::Video && stem.strip_prefix("img_e").is_some_and(is_number) {
        return Some((stem.to_owned(), Variant::Edited));
    }
    // A Takeout has `x(1).jpg` and `x-edited(1).jpg`.
    let numbered = stem
        .strip_suffix(')')
        .and_then(|rest| rest.rsplit_once('('))
        .filter(|(_, number)| is_number(number));
    let (stem, number) = stem.split_at(numbered.map_or(stem.len(), |(before, _)| before.len()));
    let original = EDITED.iter().chain(&EDITED_ELSEWHERE).find_map(|suffix| {
        stem.strip_suffix(suffix)
            .or_else(|| stem.strip_suffix(&String::from_iter(suffix.nfd())))
    })?;
    let original =
        of_pixel(original).map_or_else(|| format!("{original}{number}"), |(stem, _)| stem);
    Some((original, Variant::Edited))
}

/// `PXL_1.RAW-01.COVER` with `PXL_1.RAW-02.ORIGINAL`. Up to 2020: `00100lPORTRAIT_00100_BURST1_COVER` with
/// `00000PORTRAIT_00000_BURST1`.
fn of_pixel(stem: &str) -> Found {
    let (common, is_second) = match stem.split_once('.') {
        Some((time, rest)) if time.starts_with("pxl_") && rest != "mp" => {
            (time, rest.contains("original") || rest.contains("-02.main"))
        }
        _ => {
            let burst = &stem[stem.find("_burst").filter(|_| stem.contains("portrait_"))?..];
            burst
                .strip_suffix("_cover")
                .map_or((burst, true), |burst| (burst, false))
        }
    };
    Some((
        common.to_owned(),
        if is_second {
            Variant::Spare
        } else {
            Variant::Plain
        },
    ))
}

/// A menu belongs to the first part of its film. The other parts are videos of their own, so that they can be played.
fn of_dvd(name: &str) -> Found {
    let film = if name == "video_ts.vob" {
        "01"
    } else {
        name.strip_prefix("vts_")?.strip_suffix("_0.vob")?
    };
    Some((format!("vts_{film}_1"), Variant::Extra))
}

/// Shotwell develops `x.DNG` into `x_DNG_embedded.jpg` or `x_DNG_shotwell.jpg`, and numbers further ones.
fn of_shotwell(stem: &str) -> Found {
    let stem = stem
        .rsplit_once('_')
        .filter(|(_, number)| is_number(number))
        .map_or(stem, |(stem, _)| stem);
    let raw = stem
        .strip_suffix("_embedded")
        .or_else(|| stem.strip_suffix("_shotwell"))?;
    let (stem, extension) = raw.rsplit_once('_')?;
    PICTURES
        .contains(&extension)
        .then(|| (stem.to_owned(), Variant::Spare))
}

/// Epson's FastFoto saves `x_0001`, the enhanced `x_0001_a` and the back `x_0001_b`. Others write `x1_back`.
fn of_scan(stem: &str) -> Found {
    let (print, side) = stem.rsplit_once(['_', '-', ' '])?;
    let number = &print[print
        .trim_end_matches(|one: char| one.is_ascii_digit())
        .len()..];
    // `Easter_1985_b` is another photo, and so is `house_back`.
    if number.is_empty()
        || number
            .parse()
            .is_ok_and(|year: u16| (1850..2100).contains(&year))
    {
        return None;
    }
    let variant = match side {
        "a" if number.len() == 4 => Variant::Edited,
        "b" if number.len() == 4 => Variant::Extra,
        "front" | "recto" | "vorderseite" => Variant::Plain,
        "back" | "verso" | "rückseite" | "rueckseite" => Variant::Extra,
        _ => return None,
    };
    Some((print.to_owned(), variant))
}
