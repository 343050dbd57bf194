//! `kinfolio import`: starts an import job and reports its progress until it ends.

use std::io::{self};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use kinfolio_api_types::check::{CheckBody, ListName};
use kinfolio_api_types::import::{
    ImmichSource, ImportBody, ImportJob, ImportRoom, ImportState, Imports, Note, Rejected,
};
use kinfolio_environment::{stderr, stdin};
use kinfolio_library::import::path_text;
use serde::Serialize;

use crate::api::Api;
use crate::failure::{Failure, PARTLY_DONE, Result};
use crate::file_list::FileList;
use crate::job::{Job, follow};
use crate::output::{Output, bytes, counted, grouped, print_error, push_line, safe};
use clap::Args;

#[derive(Debug, Args)]
pub(crate) struct ImportArgs {
    /// Files and folders
    #[arg(required_unless_present_any = ["give_up", "watch", "from_immich"], value_name = "PATH")]
    pub(crate) paths: Vec<PathBuf>,
    /// Tag every photo that is added; may be repeated
    #[arg(long = "tag", value_name = "T")]
    pub(crate) tags: Vec<String>,
    /// Put every photo into an album, including photos that are already in the library; may be repeated
    #[arg(long = "album", value_name = "A")]
    pub(crate) albums: Vec<String>,
    /// Also import files that are only in OneDrive or iCloud, which downloads them
    #[arg(long, conflicts_with_all = ["give_up", "watch", "unwatch", "from_immich"])]
    pub(crate) download: bool,
    /// Import the files inside ZIP and .tgz archives of photos. This is the default
    #[arg(long, hide = true, conflicts_with_all = ["give_up", "watch", "unwatch", "from_immich"])]
    pub(crate) unpack: bool,
    /// Store each ZIP and .tgz archive as one file, instead of importing the photos inside
    #[arg(long, conflicts_with_all = ["unpack", "give_up", "watch", "unwatch", "from_immich"])]
    pub(crate) keep_archives: bool,
    /// Leave the files where they are, and use them as this device's originals; they do not count as copies
    #[arg(long, conflicts_with_all = ["give_up", "watch", "unwatch", "from_immich"])]
    pub(crate) in_place: bool,
    /// With --in-place: also import the files that appear in these folders later, until --unwatch
    #[arg(long, requires = "in_place")]
    pub(crate) follow: bool,
    /// With --album: share the photos without asking if the album has a link
    #[arg(long)]
    pub(crate) yes: bool,
    /// Cancel imports that wait for a removed card, disk or folder; photos already added stay
    #[arg(long, conflicts_with = "paths")]
    pub(crate) give_up: bool,
    /// Watch these folders from now on, and import the photos and videos that appear there; without any, list them
    #[arg(long, conflicts_with_all = ["give_up", "unwatch"])]
    pub(crate) watch: bool,
    /// Stop watching these folders; their photos stay
    #[arg(long, conflicts_with_all = ["give_up", "tags", "albums"])]
    pub(crate) unwatch: bool,
    /// Copy the photos of an account on this Immich server; its API key is asked for, or read from stdin
    #[arg(long, value_name = "URL", conflicts_with_all = ["paths", "give_up", "watch", "unwatch"])]
    pub(crate) from_immich: Option<String>,
}

#[derive(Serialize)]
struct Receipt {
    found: u64,
    added: u64,
    /// Added files that are new versions of photos that were there.
    versions: u64,
    /// Whether the files were left in place, so that they are still needed.
    in_place: bool,
    /// Added files that are no photos or videos.
    other_files: u64,
    duplicate: u64,
    /// Duplicates whose photos are in the trash and stay there.
    trashed: u64,
    /// Duplicates whose originals were missing on every device of the household.
    returned: u64,
    /// Duplicates whose originals were damaged on this device and are now repaired.
    mended: u64,
    /// Duplicates that supplied details that were missing or only estimated.
    completed: u64,
    /// Duplicates whose details differ from the photo's, with those details. The photo keeps its own.
    differing: Vec<Rejected>,
    /// Removed cards, disks or folders that the import waits for.
    waiting_for: Vec<String>,
    /// Files that were found there and have no result yet.
    waiting: u64,
    rejected: FileList,
    /// Rejected files that `--download` would import.
    online_only: u64,
    /// Files that were left out on purpose, or only read with their photos.
    left_out: FileList,
    /// Whether all of the source was read.
    complete: bool,
    /// Files that were imported although some of their metadata could not be read.
    warned: Vec<Rejected>,
    /// Messages about the whole import, and what its tracks cover.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<Note>,
    seconds: f64,
    ids: Vec<String>,
}

pub(crate) async fn run(root: &Path, args: &ImportArgs, output: &Output) -> Result<ExitCode> {
    if args.give_up {
        return give_up(root, output).await;
    }
    if args.watch || args.unwatch {
        return super::watch::run(root, args, output).await;
    }
    let paths = located(&args.paths)?;
    let immich = args
        .from_immich
        .clone()
        .map(|address| immich_key().map(|key| ImmichSource { address, key }));
    let body = ImportBody {
        paths: paths.iter().map(|path| path_text::write(path)).collect(),
        tags: args.tags.clone(),
        albums: args.albums.clone(),
        download: args.download,
        unpack: Some(args.unpack || !args.keep_archives),
        in_place: args.in_place,
        immich: immich.transpose()?,
    };
    let api = Api::open(root).await?;
    let ended = async {
        let share = crate::sharing::before_import(&api, &body.albums, output, args.yes).await?;
        if !output.is_json() && !body.paths.is_empty() {
            print_room(&api, &body).await;
        }
        let job = follow::<ImportJob>(
            &api,
            api.post(&format!("{}{share}", ImportJob::PATH), &body)
                .await?,
            output,
        )
        .await?;
        if args.follow && job.state != ImportState::Cancelled {
            super::watch::follow(&api, &paths, args).await?;
        }
        Ok::<_, Failure>((receipt(&api, job.clone()).await, job))
    };
    let ended = ended.await;
    let hindrance = super::copies::why_no_backup(&api).await;
    api.close().await;
    let (receipt, job) = ended?;
    // If stderr is closed, there is nowhere to report it.
    if !output.is_json() {
        let _ = receipt.left_out.print("left out", stderr());
    }
    let _ = receipt.rejected.print("rejected", stderr());
    let lists = [
        ("imported with a warning", &job.warned),
        ("details differ", &job.differing),
    ];
    for (what, files) in lists {
        for file in files {
            print_error(&safe(&format!("{what}: {}: {}", file.path, file.reason)));
        }
    }
    if job.online_only > 0 {
        print_error(&format!(
            "kinfolio: {} only in OneDrive or iCloud. To download and import such files, add --download",
            counted(job.online_only, "file is", "files are")
        ));
    }
    for note in &job.notes {
        print_error(&safe(&note.text));
    }
    if !job.waiting_for.is_empty() {
        print_error(
            "kinfolio: the import waits, and continues while the app or `kinfolio serve` runs. To cancel it: \
            kinfolio import --give-up",
        );
    }
    if let Some(why) = hindrance.filter(|_| job.added > 0 && !output.is_json()) {
        print_error(&format!(
            "kinfolio: the new photos may not be in the backup yet: {}",
            safe(&why)
        ));
    }
    let state = job.state;
    let error = job.error.clone();
    output.print_large(&receipt, describe)?;
    match state {
        ImportState::Failed => {
            let reason = error.unwrap_or_else(|| "no reason was reported".to_owned());
            Err(Failure::ImportStopped { reason })
        }
        ImportState::Cancelled => {
            let reason = "it was cancelled; photos already added stay".to_owned();
            Err(Failure::ImportStopped { reason })
        }
        _ if receipt.complete => Ok(ExitCode::SUCCESS),
        _ => Ok(ExitCode::from(PARTLY_DONE)),
    }
}

/// Says how much room the import needs. It is tried in any case, because many files may be in the library already.
async fn print_room(api: &Api, body: &ImportBody) {
    let paths = body.paths.clone();
    // If a path cannot be read, the import itself says so.
    let Ok(room) = api
        .post::<_, ImportRoom>("/api/v1/import-room", &CheckBody { paths })
        .await
    else {
        return;
    };
    let needed = if body.in_place {
        room.needed_in_place
    } else {
        room.needed
    };
    let advice = match (needed > room.free, room.needed_in_place > room.free) {
        (false, _) => "",
        (true, false) => ". With --in-place it would fit",
        (true, true) => ". `kinfolio move` puts the library on another disk",
    };
    print_error(&format!(
        "The import needs {} {}, and the library's disk has {} free{advice}.",
        if room.complete { "about" } else { "more than" },
        bytes(needed),
        bytes(room.free)
    ));
}

/// Arguments are visible to other accounts, so the key is none.
fn immich_key() -> Result<String> {
    let key = if stdin().is_terminal() {
        rpassword::prompt_password("API key of Immich: ")
    } else {
        kinfolio_common::text::read(stdin(), 4096)
    };
    key.map_err(|error| {
        Failure::NoPassword(format!("cannot read the API key ({error}): try again"))
    })
}

/// Cancels all waiting imports.
async fn give_up(root: &Path, output: &Output) -> Result<ExitCode> {
    let api = Api::open(root).await?;
    let given_up = api.delete::<Imports>("/api/v1/imports").await;
    api.close().await;
    output.print(&given_up?, |given_up| {
        let count = given_up.imports.len() as u64;
        let count = counted(count, "import", "imports");
        format!("{count} cancelled; photos already added stay.\n")
    })?;
    Ok(ExitCode::SUCCESS)
}

/// Makes the paths absolute, because the node has another working directory. Paths that do not exist are listed in
/// the receipt. If none exists, this is an error, because the arguments are probably wrong.
pub(super) fn located(paths: &[PathBuf]) -> Result<Vec<PathBuf>> {
    let bad = |path: &Path, source| Failure::BadPath {
        path: path.display().to_string(),
        source,
    };
    let paths = &Vec::from_iter(paths.iter().flat_map(|path| expanded(path)))[..];
    let is_there = |path: &PathBuf| path.symlink_metadata().is_ok();
    if let [first, ..] = paths
        && !paths.iter().any(is_there)
    {
        first.symlink_metadata().map_err(|source| {
            if cfg!(windows) && source.kind() == io::ErrorKind::InvalidFilename {
                bad(first, io::Error::other("no file matches it"))
            } else {
                bad(first, source)
            }
        })?;
    }
    let absolute = |path: &PathBuf| std::path::absolute(path).map_err(|source| bad(path, source));
    paths.iter().map(absolute).collect()
}

/// The shells of Windows leave `*.jpg` to the program. No file there can have `*` or `?` in its name.
fn expanded(path: &Path) -> Vec<PathBuf> {
    let pattern = path
        .to_str()
        .filter(|text| cfg!(windows) && text.contains(['*', '?']));
    // Brackets have no meaning there, and neither has case.
    let found = pattern.and_then(|text| {
        glob::glob_with(&text.replace('[', "[[]"), glob::MatchOptions::default()).ok()
    });
    // The receipt names a folder that cannot be read.
    let found = Vec::from_iter(
        found
            .into_iter()
            .flatten()
            .map(|one| one.unwrap_or_else(|error| error.path().to_owned())),
    );
    if found.is_empty() {
        vec![path.to_owned()]
    } else {
        found
    }
}

async fn receipt(api: &Api, job: ImportJob) -> Receipt {
    Receipt {
        found: job.found,
        added: job.added,
        versions: job.versions,
        in_place: job.in_place,
        other_files: job.other_files,
        duplicate: job.duplicate,
        trashed: job.trashed,
        returned: job.returned,
        mended: job.mended,
        online_only: job.online_only,
        completed: job.completed,
        differing: job.differing,
        waiting_for: job.waiting_for,
        waiting: job.found.saturating_sub(job.processed),
        rejected: FileList::of(
            api,
            &job.id,
            ListName::Rejected,
            job.rejected_count,
            job.rejected,
        )
        .await,
        left_out: FileList::of(
            api,
            &job.id,
            ListName::LeftOut,
            job.left_out_count,
            job.left_out,
        )
        .await,
        complete: job.state == ImportState::Done && job.rejected_count == 0,
        warned: job.warned,
        notes: job.notes,
        seconds: job.seconds,
        ids: job.ids,
    }
}

fn describe(receipt: &Receipt) -> String {
    let mut text = String::new();
    let waiting = match receipt.waiting {
        0 => String::new(),
        count => format!(" + {} waiting", grouped(count)),
    };
    // Scripts read this line, which has never counted the files that are left out.
    let wanted = receipt.found.saturating_sub(receipt.left_out.count);
    push_line!(
        text,
        "{} found: {} added + {} duplicate + {} rejected{waiting}, in {:.1} s",
        counted(wanted, "file", "files"),
        grouped(receipt.added),
        grouped(receipt.duplicate),
        grouped(receipt.rejected.count),
        receipt.seconds
    );
    if receipt.left_out.count > 0 {
        push_line!(
            text,
            "{} left out as well, so the source has {}",
            grouped(receipt.left_out.count),
            counted(receipt.found, "file", "files")
        );
    }
    let notes = [
        (
            receipt.returned,
            "had no original on any device: their originals are restored",
        ),
        (
            receipt.mended,
            "were damaged on this device: their originals are repaired",
        ),
        (
            receipt.trashed,
            "are in the trash; to restore everything there: kinfolio edit is:trashed --trash off",
        ),
    ];
    for (count, note) in notes.into_iter().filter(|(count, _)| *count > 0) {
        push_line!(text, "{} of the duplicates {note}", grouped(count));
    }
    if receipt.versions > 0 {
        let files = counted(
            receipt.versions,
            "file is a new version of its photo",
            "files are new versions of their photos",
        );
        push_line!(text, "{files}");
    }
    if receipt.completed > 0 {
        let photos = counted(receipt.completed, "photo", "photos");
        push_line!(text, "{photos} got missing details from these files");
    }
    if receipt.in_place {
        push_line!(
            text,
            "The files were left in place: keep them. Only other devices and the backup hold copies."
        );
    }
    if !receipt.complete {
        push_line!(text, "The import is not complete: keep its source.");
    }
    text
}
