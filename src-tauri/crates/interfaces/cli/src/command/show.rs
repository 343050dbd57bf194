//! `kinfolio show`: prints the details of one photo.

use clap::Args;
use kinfolio_api_types::State;
use kinfolio_api_types::photo::TakenPrecision;
use kinfolio_api_types::record::PhotoRecord;
use kinfolio_api_types::tidy::GuessedFrom;

use super::history;
use crate::api::{Api, encoded};
use crate::failure::Result;
use crate::output::{Output, bytes, push_line, safe};

#[derive(Debug, Args)]
pub(crate) struct ShowArgs {
    /// The photo's id, as `search` prints it
    #[arg(value_name = "ID")]
    pub(crate) id: String,
    /// Show the photo's edits instead: who, when, on which device, and conflicting values
    #[arg(long)]
    pub(crate) history: bool,
}

pub(crate) async fn run(api: &Api, args: &ShowArgs, output: &Output) -> Result<()> {
    let path = format!("/api/v1/photos/{}", encoded(args.id.trim()));
    if args.history {
        history::show(api, &path, output).await
    } else {
        record(api, &path, output).await
    }
}

async fn record(api: &Api, path: &str, output: &Output) -> Result<()> {
    let record: PhotoRecord = api.get(path).await?;
    output.print(&record, describe)
}

/// The source of the capture time, and which part of it is known.
fn source(photo: &PhotoRecord) -> String {
    let source = if photo.taken_by_hand {
        "corrected".to_owned()
    } else {
        photo
            .taken_guess
            .map_or_else(|| photo.taken_source.replace('_', " "), guessed)
    };
    match photo.taken_precision {
        TakenPrecision::Time => source,
        TakenPrecision::Day => format!("{source}, only the day is known"),
        TakenPrecision::Month => format!("{source}, only the month is known"),
        TakenPrecision::Year => format!("{source}, only the year is known"),
    }
}

fn guessed(from: GuessedFrom) -> String {
    let source = match from {
        GuessedFrom::Neighbours => "the photos before and after it",
        GuessedFrom::Folder => "the name of a folder",
        GuessedFrom::Clock => "evidence that its file's date was wrong",
        GuessedFrom::Track => "a GPX track",
        GuessedFrom::TripRegion | GuessedFrom::TripCountry => "its trip",
    };
    format!("guessed from {source}")
}

fn describe(photo: &PhotoRecord) -> String {
    let mut rows: Vec<(&str, String)> = vec![
        ("id", photo.id.clone()),
        ("name", photo.name.clone()),
        ("folder", photo.folder.clone()),
        ("also in", photo.other_folders.join(", ")),
        ("taken", format!("{} ({})", photo.taken_at, source(photo))),
        ("type", format!("{}, {}", photo.mime, bytes(photo.size))),
    ];
    if photo.width > 0 {
        rows.push(("pixels", format!("{} × {}", photo.width, photo.height)));
    }
    rows.push(("camera", photo.camera_name.clone().unwrap_or_default()));
    rows.push(("lens", photo.lens.clone().unwrap_or_default()));
    rows.push(("exposure", exposure(photo)));
    if let Some([lat, lon]) = photo.position {
        let guess = photo
            .position_guess
            .map(|from| format!(" ({})", guessed(from)));
        rows.push((
            "position",
            format!("{lat:.6}, {lon:.6}{}", guess.unwrap_or_default()),
        ));
    }
    let guess = photo
        .place_guess
        .map(|from| format!(" ({})", guessed(from)));
    rows.push(("place", photo.place.iter().cloned().chain(guess).collect()));
    rows.push(("title", photo.title.clone()));
    rows.push(("caption", photo.caption.clone()));
    rows.push(("tags", photo.tags.join(", ")));
    rows.push(("albums", photo.albums.join(", ")));
    rows.push(("people", photo.people.join(", ")));
    rows.push(("maybe", photo.suggested_people.join(", ")));
    rows.push((
        "things",
        photo
            .things
            .iter()
            .map(|thing| &*thing.en)
            .collect::<Vec<_>>()
            .join(", "),
    ));
    rows.push(("text", photo.text.replace('\n', " ")));
    for (name, value) in &photo.fields {
        rows.push((name, value.clone()));
    }
    rows.push(("rating", "*".repeat(photo.rating.into())));
    rows.push(("marks", marks(photo)));
    let conflicts = photo.conflicts.iter();
    rows.extend(conflicts.map(|one| ("conflict", history::conflict(&photo.id, one))));
    rows.push(("warning", photo.warning.clone().unwrap_or_default()));
    rows.push((
        "added",
        match (&photo.added_at, photo.block) {
            (Some(at), Some(block)) => format!("{at} in block {block}"),
            _ => "not written to the ledger yet".to_owned(),
        },
    ));
    let mut text = String::new();
    for (name, value) in rows.iter().filter(|(_, value)| !value.is_empty()) {
        push_line!(text, "{name:<9} {}", safe(value));
    }
    text
}

fn marks(photo: &PhotoRecord) -> String {
    let marks = [
        (photo.favorite, "favourite"),
        (photo.trashed, "in the trash"),
        (photo.hidden, "hidden"),
        (photo.archived, "archived"),
        (!photo.conflicts.is_empty(), "has a conflict"),
        (photo.state == State::Pending, "has pending edits"),
    ];
    marks
        .iter()
        .filter(|(set, _)| *set)
        .map(|(_, name)| *name)
        .collect::<Vec<_>>()
        .join(", ")
}

fn exposure(photo: &PhotoRecord) -> String {
    let exposure = &photo.exposure;
    let parts = [
        exposure.exposure_time_s.map(|seconds| {
            if seconds > 0.0 && seconds < 0.3 {
                format!("1/{:.0} s", 1.0 / seconds)
            } else {
                format!("{seconds} s")
            }
        }),
        exposure.f_number.map(|number| format!("f/{number}")),
        exposure.iso.map(|iso| format!("ISO {iso}")),
        exposure
            .focal_length_mm
            .map(|length| format!("{length} mm")),
        (exposure.flash == Some(true)).then(|| "flash".to_owned()),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}
