//! Fails when the product has a kind of edit or a way in that no step makes.

use std::collections::BTreeSet;
use std::process::Command;

use harness::library::ran;
use harness::tools::project;

use crate::step::{
    Deed, Event, Fate, Kind, Saver, Way, Work, all_kinds, folder_kinds, sharing_kinds,
};

/// The step for each field of the ledger's edits, each origin, and each source file that brings files in.
const COVERED: &[(Kind, &str)] = &[
    (
        Kind::Import,
        "photo_added originals_verified action written_ms rules Person routes/files.rs",
    ),
    (
        Kind::Edit,
        "photos_changed caption rating favorite taken_at position_set add_tags add_albums add_people",
    ),
    (Kind::Edit, "remove_tags remove_albums remove_people"),
    (
        Kind::TidyUp,
        "found_in_folder guessed_time guessed_position answer replaced_by",
    ),
    (
        Kind::InPlace(Fate::Changed),
        "originals_in_place in_place/moves.rs",
    ),
    (Kind::InPlace(Fate::Moved), "files_moved"),
    (Kind::Folders(Event::NewFolder), "folder_in_place"),
    (Kind::ChangedElsewhere, "file_changed contents_read"),
    (Kind::SavedOver(Saver::Editor), "version"),
    (Kind::Sharing(Deed::ShareOnSparePc), "change_held"),
    (Kind::Sharing(Deed::AnswerHeld), "held_changes_answered"),
    (Kind::Sharing(Deed::Theft), "device_reported access_resumed"),
    (Kind::Sharing(Deed::RestoreFromDrawer), "access_paused"),
    (
        Kind::Sharing(Deed::Link),
        "cloud_link_changed link_published",
    ),
    (Kind::PutBack, "nothing"),
    (Kind::Trash, "trash"),
    (Kind::Purge, "photos_purged originals_deleted"),
    (Kind::Undo, "action_undone"),
    (
        Kind::Backup,
        "settings_changed originals_stored backup_found",
    ),
    (Kind::Drop, "originals_kept"),
    (Kind::Damage, "originals_lost"),
    (Kind::Rename, "label_made label_moved place_changed"),
    (
        Kind::DeliverAndUndo(Way::Folder),
        "photos_delivered routes/imports.rs",
    ),
    (Kind::Work(Work::Field), "fields position_clear"),
    (Kind::Work(Work::Rotate), "adjustments"),
    (Kind::Work(Work::Title), "title phone"),
    (Kind::Work(Work::Separate), "separate"),
    (Kind::Work(Work::Sidecar), "photos_found sidecar"),
    (Kind::Work(Work::Face), "faces"),
    (Kind::Work(Work::Hide), "hidden archived"),
    (Kind::Work(Work::Cover), "album cover folder search"),
    (Kind::Work(Work::Reorder), "order sequence moved"),
    (
        Kind::Arrive(Way::Watched),
        "WatchedFolder watched/scanning.rs",
    ),
    (Kind::Arrive(Way::Heic), "photo_drawn"),
    (Kind::Arrive(Way::Form), "files/form.rs"),
    (Kind::Arrive(Way::UploadedZip), "routes/archives.rs"),
    (
        Kind::Arrive(Way::WebDav),
        "Sender upload_notes src/inbox.rs",
    ),
    (Kind::Arrive(Way::Program), "Program"),
    (Kind::Arrive(Way::WithoutKey), "PersonWithoutKey"),
    (Kind::Arrive(Way::Tus), "routes/uploads.rs"),
    (Kind::Arrive(Way::ImmichApp), "src/assets.rs"),
    (
        Kind::Arrive(Way::ImmichServer),
        "src/moving_in.rs import/download.rs",
    ),
    (
        Kind::Arrive(Way::Guest),
        "Guest link link_revoked links/visit.rs",
    ),
];

/// The fields that only the ledger of an earlier version has or gets. `tests/released` covers them.
const AFTER_AN_UPDATE: [&str; 2] = ["features_supported", "photos_reread"];

/// The lines of a definition, without comments and attributes.
fn lines(file: &str, head: &str) -> Vec<String> {
    let text = std::fs::read_to_string(project(file)).unwrap();
    let body = text
        .split_once(head)
        .unwrap()
        .1
        .split_once("\n}")
        .unwrap()
        .0;
    body.lines()
        .map(str::trim)
        .filter(|line| line.starts_with(char::is_alphabetic))
        .map(str::to_owned)
        .collect()
}

#[test]
fn every_kind_of_edit_and_every_way_in_has_a_step() {
    let fields = ["LibraryEdit", "Change", "AlbumChanged"]
        .map(|name| {
            lines(
                "proto/kinfolio/v1/library.proto",
                &format!("message {name} {{"),
            )
        })
        .concat();
    let origins = lines(
        "src-tauri/crates/features/ingest/src/origin.rs",
        "enum Origin {",
    );
    let calls = r"upload::(store|record)\(|import::(start|automatically)\(|resumable::create|Download::begin|UploadedArchives::new";
    // The doctor imports only its own samples, into a temporary library.
    let callers = ran(Command::new("grep")
        .args([
            "-rlE",
            "--include=*.rs",
            "--exclude=tests.rs",
            "--exclude-dir=tests",
            "--exclude-dir=doctor",
            calls,
        ])
        .arg(project("src-tauri")))
    .succeeded()
    .stdout;
    let mut names: BTreeSet<_> = fields
        .iter()
        .filter_map(|line| line.split_once(" = ")?.0.rsplit(' ').next())
        .collect();
    names.extend(
        origins
            .iter()
            .filter_map(|line| line.split(['(', ',', ' ']).next()),
    );
    names.extend(
        callers
            .lines()
            .filter_map(|path| Some(&path[path.rmatch_indices('/').nth(1)?.0 + 1..])),
    );
    let kinds = [all_kinds(), folder_kinds(), sharing_kinds()].concat();
    let planned = COVERED
        .iter()
        .filter(|(kind, _)| kinds.iter().any(|(one, _)| one == kind));
    let mut covered: BTreeSet<_> = planned.flat_map(|(_, names)| names.split(' ')).collect();
    covered.extend(AFTER_AN_UPDATE);
    assert_eq!(
        &names ^ &covered,
        BTreeSet::new(),
        "add a step to step.rs for each, and list it here"
    );
}
