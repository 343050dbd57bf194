//! `kinfolio restore`: restores everything in the household's bucket to this empty folder, as a new device. The
//! library is usable as soon as the ledger is restored; the originals follow.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use kinfolio_api_types::moment;
use kinfolio_common::text;
use kinfolio_environment::stdin;
use kinfolio_library::access::password;
use kinfolio_library::backup::setup::{existing_backup, typed_address};
use kinfolio_library::node::RecoveryKey;
use kinfolio_library::restore::{self, Restored};
use kinfolio_library::{Library, device_name, household, ledger};
use serde::Serialize;
use tokio::time::Instant;

use crate::failure::{Failure, PARTLY_DONE, Result};
use crate::output::{Output, counted, push_line, safe};

#[derive(Debug, Args)]
pub(crate) struct RestoreArgs {
    /// The household's backup: a folder, az://… or s3://…; credentials come from the environment
    #[arg(value_name = "BUCKET_URL")]
    pub(crate) bucket: String,
    /// File with the output of `kinfolio recovery-key`; - reads it from stdin
    #[arg(long, value_name = "FILE")]
    pub(crate) key: PathBuf,
    /// Name of this device [default: the machine's name]
    #[arg(long, value_name = "NAME")]
    pub(crate) device: Option<String>,
    /// Only look at the backup, as on a spare PC: never write to it, and refuse changes
    #[arg(long)]
    pub(crate) read_only: bool,
    /// Do not copy photos that were left in place: first say where their folders are, with `kinfolio in-place`
    #[arg(long, conflicts_with = "read_only")]
    pub(crate) ask_for_folders: bool,
}

/// Upper limit for the size of a recovery key file.
const KEY_FILE_BYTES_MAX: u64 = 4096;

#[derive(Serialize)]
struct RestoredBody {
    household: String,
    device: String,
    path: String,
    height: u64,
    tip: String,
    /// Always false, because a restore replays the whole ledger. Scripts may read the field.
    from_checkpoint: bool,
    /// When the newest ledger entry in the bucket was made.
    as_of: Option<String>,
    originals: u64,
    missing: Vec<MissingBody>,
    /// An error that prevented originals from being requested at all.
    trouble: Option<String>,
    /// Other branches of the household's history.
    others: Vec<String>,
    /// What is missing in the bucket, and what waits for a person.
    left_out: Vec<String>,
    /// The backup in the household's settings, if it has another address than the one that was restored.
    #[serde(skip_serializing_if = "Option::is_none")]
    configured_bucket: Option<String>,
    /// Whether this device has not written to the household yet.
    restored: bool,
    /// Whether it never will.
    read_only: bool,
    /// Whether links and tokens wait for `kinfolio resume-access`.
    access_paused: bool,
    /// Whether hidden photos are locked until a person sets or removes the password.
    hidden_locked: bool,
    /// The folders in place of the earlier devices, for which a person has to say where they are now.
    #[serde(skip_serializing_if = "is_zero")]
    folder_questions: u64,
    /// What no backup holds.
    not_restored: &'static [&'static str],
    seconds: f64,
}

fn is_zero(count: &u64) -> bool {
    *count == 0
}

#[derive(Serialize)]
struct MissingBody {
    id: String,
    reason: String,
}

pub(crate) async fn run(root: &Path, args: &RestoreArgs, output: &Output) -> Result<ExitCode> {
    let begun = Instant::now();
    let key = key(&args.key)?;
    let address = existing_backup(root, typed_address(&args.bucket)?)
        .await
        .to_string();
    let device = args.device.clone().unwrap_or_else(device_name);
    let bar = output.bar("{wide_bar} {human_pos}/{human_len} originals  {msg}");
    let (others, left_out) = if restore::is_restored_from(root, &address, &key)? {
        (Vec::new(), Vec::new())
    } else {
        let show = |blocks| bar.set_message(counted(blocks, "block", "blocks"));
        let device = restore::NewDevice {
            name: &device,
            mode: restore::RestoreMode::of(args.read_only, args.ask_for_folders),
        };
        let restored = restore::restore(root, &address, None, &key, device, &show).await;
        let Restored {
            household,
            others,
            left_out,
            ..
        } = restored?;
        bar.suspend(|| open_to_use(output, root, &household));
        (others, left_out)
    };
    let show = |here, all| {
        bar.set_length(all);
        bar.set_position(here);
    };
    let library = Library::open(root).await?;
    let originals = restore::originals(library.backup(), show).await;
    let status = ledger::status(&library).await?;
    let as_of = restore::as_of_ms(library.backup());
    let bucket = household::settings(library.core()).backup;
    let is_locked = password::is_undecided(library.access());
    library.close().await;
    let (as_of, originals, hidden_locked) = (as_of?, originals?, is_locked?);
    let read_only = status.is_read_only;
    let access_paused = status.is_access_paused;
    let folder_questions = status.folders.questions;
    let (status, restored) = (status.node, status.restored);
    bar.finish_and_clear();
    let missing = originals.missing.into_iter();
    let body = RestoredBody {
        household: status.household,
        device: status.device.name,
        path: root.display().to_string(),
        height: status.tip.height,
        tip: status.tip.hash.to_string(),
        from_checkpoint: false,
        as_of: as_of.map(moment),
        originals: originals.here,
        missing: missing
            .map(|(id, reason)| MissingBody {
                id: id.to_string(),
                reason,
            })
            .collect(),
        trouble: originals.trouble,
        others,
        left_out: left_out.iter().map(ToString::to_string).collect(),
        configured_bucket: bucket
            .filter(|bucket| bucket.trim_end_matches('/') != address.trim_end_matches('/'))
            .filter(|bucket| {
                !typed_address(bucket).is_ok_and(|bucket| bucket.is_of_other_system())
            }),
        restored,
        read_only,
        access_paused,
        hidden_locked,
        folder_questions,
        not_restored: &restore::NOT_RESTORED,
        seconds: begun.elapsed().as_secs_f64(),
    };
    output.print(&body, describe)?;
    Ok(
        if body.missing.is_empty() && body.trouble.is_none() && body.left_out.is_empty() {
            ExitCode::SUCCESS
        } else {
            ExitCode::from(PARTLY_DONE)
        },
    )
}

/// Reads the key from a file or stdin. Errors never repeat the content.
fn key(file: &Path) -> Result<RecoveryKey> {
    let unread = |source| Failure::KeyUnread {
        path: file.display().to_string(),
        source,
    };
    let read = if file.as_os_str() == "-" {
        text::read(stdin(), KEY_FILE_BYTES_MAX)
    } else {
        std::fs::File::open(file).and_then(|file| text::read(file, KEY_FILE_BYTES_MAX))
    };
    read.map_err(unread)?.parse().map_err(Failure::BadKey)
}

/// Reports at a terminal that the library can be used now.
fn open_to_use(output: &Output, root: &Path, household: &str) {
    if !output.is_json() {
        crate::output::print_error(&format!(
            "The household {:?} is restored in {}; its originals are downloading. You can stop this command at any \
            time: `kinfolio serve` and the app continue the download.",
            safe(household),
            safe(&root.display().to_string())
        ));
    }
}

fn describe(body: &RestoredBody) -> String {
    let mut text = String::new();
    for missing in &body.missing {
        push_line!(text, "MISSING  {}", safe(&missing.reason));
    }
    if let Some(trouble) = &body.trouble {
        push_line!(text, "STOPPED  {}", safe(trouble));
    }
    if !body.missing.is_empty() || body.trouble.is_some() {
        text.push_str(
            "`kinfolio serve`, the app and this command try to download missing originals again.\n",
        );
    }
    for why in &body.left_out {
        push_line!(text, "Incomplete: {}.", safe(why));
    }
    if !body.others.is_empty() {
        text.push_str(
            "The backup holds more than one history of this household. The newest was restored. The photos and \
            changes of the others were added, unless it says otherwise here:\n",
        );
    }
    for other in &body.others {
        push_line!(text, "  {}.", safe(other));
    }
    if let Some(bucket) = &body.configured_bucket {
        push_line!(
            text,
            "The household's settings name another backup, {}. Originals may have come from there too. If it has \
            moved, set the new address with `kinfolio household --bucket`.",
            safe(bucket)
        );
    }
    if let Some(as_of) = &body.as_of {
        push_line!(
            text,
            "The newest entry in this backup is from {as_of}; later changes are not in it. If the household has \
            another backup disk, that one may be newer."
        );
    }
    push_line!(
        text,
        "The household {:?} is restored in {}: {}, {}, in {:.1} s.",
        safe(&body.household),
        safe(&body.path),
        counted(body.height + 1, "block", "blocks"),
        counted(body.originals, "original", "originals"),
        body.seconds
    );
    push_line!(
        text,
        "Not restored, because no backup holds them: {}. Set up again those that you used.",
        body.not_restored.join(", ").replace('_', " ")
    );
    if body.folder_questions > 0 {
        push_line!(
            text,
            "The earlier devices had left photos in place in {}. Run `kinfolio in-place` and say where they are now.",
            counted(body.folder_questions, "folder", "folders")
        );
    }
    if body.read_only {
        text.push_str(
            "This library only shows the backup. It never writes there, and refuses changes.\n",
        );
    } else if body.restored {
        text.push_str(
            "The first change here makes this device the household's only member and removes the earlier \
            devices.\nIf one of them still works, join it instead: run kinfolio invite there.\n\
            If one was stolen, begin with: kinfolio devices remove NAME --stolen\n",
        );
    }
    if body.access_paused && !body.read_only {
        text.push_str(
            "Links, tokens and phones are off until you run `kinfolio resume-access`, which lists them with --list.\n",
        );
    }
    if body.hidden_locked {
        text.push_str(
            "Hidden photos are locked until you run `kinfolio password set` or `kinfolio password remove`.\n",
        );
    }
    text
}
