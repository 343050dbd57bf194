//! `kinfolio in-place`: lists the folders whose photos are left in place, and answers where a missing one is now.

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{Args, Subcommand};
use kinfolio_api_types::in_place::{
    FolderChoice, FolderChosen, FolderComing, FolderDestination, FolderGivenUp, FolderInPlace,
    FolderQuestion, FolderStateName, FoldersInPlace,
};
use kinfolio_library::import::path_text;

use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::{Output, bytes, counted, grouped, print_error, push_line, safe};

const PATH: &str = "/api/v1/in-place";

/// How often the progress of an answer is asked for.
const PAUSE: Duration = Duration::from_millis(500);

#[derive(Debug, Args)]
pub(crate) struct InPlaceArgs {
    #[command(subcommand)]
    answer: Option<Answer>,
}

#[derive(Debug, Subcommand)]
enum Answer {
    /// Say where a folder is now
    Choose {
        /// The folder's name, old path or id
        folder: String,
        /// Where it is now
        path: PathBuf,
        /// Take it even if it has less than half of the files
        #[arg(long)]
        anyway: bool,
    },
    /// Write a folder's missing files to a new place, from the backup
    GetBack {
        /// The folder's name, old path or id
        folder: String,
        /// The place in which a folder with the old name is made
        place: PathBuf,
    },
    /// Stop asking for a folder; its photos stay, and are copied from the backup into the library
    GiveUp {
        /// The folder's name, old path or id
        folder: String,
        /// You have deleted its files, so the app offers to trash their photos
        #[arg(long)]
        deleted: bool,
    },
    /// Delete the library's copies of a folder's files, as far as the backup has them
    FreeRoom {
        /// The folder's name, path or id
        folder: String,
        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
    },
}

pub(crate) async fn run(api: &Api, args: &InPlaceArgs, output: &Output) -> Result<()> {
    let all: FoldersInPlace = api.get(PATH).await?;
    let route = |folder: &FolderInPlace, answer: &str| format!("{PATH}/{}/{answer}", folder.id);
    match &args.answer {
        None => output.print(&all, describe),
        Some(Answer::Choose {
            folder,
            path,
            anyway,
        }) => {
            let choice = FolderChoice {
                path: absolute(path)?,
                anyway: *anyway,
            };
            let chosen = api
                .post(&route(named(&all, folder)?, "choose"), &choice)
                .await?;
            output.print(&chosen, describe_choice)
        }
        Some(Answer::GetBack { folder, place }) => {
            let place = FolderDestination {
                path: absolute(place)?,
            };
            let coming: FolderComing = api
                .post(&route(named(&all, folder)?, "get-back"), &place)
                .await?;
            wait_for(api, &coming.id, output).await?;
            output.print(&coming, describe_written)
        }
        Some(Answer::GiveUp { folder, deleted }) => {
            let answer = FolderGivenUp { deleted: *deleted };
            let all: FoldersInPlace = api
                .post(&route(named(&all, folder)?, "give-up"), &answer)
                .await?;
            output.print(&all, |_| {
                "Kinfolio does not ask for it again. Its photos stay in the library. Their originals come from the backup or another device, and `kinfolio search is:lost` lists those that neither has.\n".to_owned()
            })
        }
        Some(Answer::FreeRoom { folder, yes }) => {
            let folder = named(&all, folder)?;
            print_error(match folder.spare_copies {
                0 => {
                    "The library has no copy of these files that a backup on another disk has too."
                }
                _ => {
                    "These photos will then be only in your folder and in the backup, and no longer count as safe."
                }
            });
            if folder.spare_copies > 0 {
                let question = format!("Free {}?", bytes(folder.spare_bytes));
                output.confirm(&question, *yes).await?;
            }
            let _: FoldersInPlace = api.post(&route(folder, "free-room"), &()).await?;
            output.print(&wait_for(api, &folder.id, output).await?, describe_freed)
        }
    }
}

/// The one folder of this device with this id, path or name. If several have the name, one with a question is meant.
fn named<'a>(all: &'a FoldersInPlace, text: &str) -> Result<&'a FolderInPlace> {
    let path = std::path::absolute(text).ok();
    let is_named = |one: &&FolderInPlace| {
        [&one.id, &one.name, &one.path].contains(&&text.to_owned())
            || path.as_deref() == Some(Path::new(&one.path))
    };
    let mut folders = Vec::from_iter(
        all.folders
            .iter()
            .filter(|one| one.answered_here)
            .filter(is_named),
    );
    if folders.iter().any(|one| one.question.is_some()) {
        folders.retain(|one| one.question.is_some());
    }
    match folders[..] {
        [folder] => Ok(folder),
        _ => Err(Failure::WhichFolder {
            name: safe(text),
            count: folders.len(),
        }),
    }
}

fn absolute(path: &Path) -> Result<String> {
    let whole = std::path::absolute(path).map_err(|source| Failure::BadPath {
        path: path.display().to_string(),
        source,
    })?;
    Ok(path_text::write(&whole))
}

/// Waits until nothing is written or freed for a folder any more, and returns it.
async fn wait_for(api: &Api, id: &str, output: &Output) -> Result<FolderInPlace> {
    let bar = output.bar("{spinner} {msg}");
    loop {
        let all: FoldersInPlace = api.get(PATH).await?;
        let folder = named(&all, id)?;
        let is_stuck = folder.to_get_back > 0 && folder.state != FolderStateName::Here;
        if !folder.freeing && (folder.trouble.is_some() || is_stuck) {
            let reason = folder
                .trouble
                .as_deref()
                .unwrap_or("its disk is not connected");
            return Err(Failure::FolderUnfinished {
                path: safe(&folder.path),
                reason: safe(reason),
            });
        }
        if !folder.freeing && folder.to_get_back == 0 {
            bar.finish_and_clear();
            return Ok(folder.clone());
        }
        bar.set_message(format!(
            "{} to go",
            counted(folder.to_get_back.max(folder.spare_copies), "file", "files")
        ));
        tokio::time::sleep(PAUSE).await;
    }
}

fn describe(all: &FoldersInPlace) -> String {
    if all.folders.is_empty() {
        return "No photos are left in place. Leave some with `kinfolio import --in-place FOLDER`.\n".to_owned();
    }
    let mut text = String::new();
    for folder in &all.folders {
        let state = match folder.state {
            FolderStateName::Here => "here",
            FolderStateName::Away => "away",
            FolderStateName::Missing => "missing",
            FolderStateName::GivenUp => "given up",
        };
        let place = [&folder.path, &folder.name]
            .into_iter()
            .find(|text| !text.is_empty());
        let place = place.map_or("single files", String::as_str);
        let followed = if folder.followed { ", followed" } else { "" };
        let device = folder
            .device_name
            .as_ref()
            .filter(|_| !folder.answered_here);
        let device = device.map_or(String::new(), |name| format!(", on {}", safe(name)));
        push_line!(
            text,
            "{}  {state:7}  {} ({}{followed}{device})",
            folder.id,
            safe(place),
            counted(folder.files, "file", "files")
        );
        for line in remarks(folder) {
            push_line!(text, "  {line}");
        }
    }
    text
}

/// What a person should know about a folder, and can do.
fn remarks(folder: &FolderInPlace) -> Vec<String> {
    let id = &folder.id;
    let mut lines = Vec::from_iter(folder.question.map(|question| reason(folder, question)));
    lines.extend(
        folder
            .missing_in
            .as_ref()
            .map(|inside| format!("They were in {}.", safe(inside))),
    );
    match (&folder.question, &folder.suggestion) {
        (None, _) => {}
        _ if !folder.answered_here => lines.push("Answer on that device.".to_owned()),
        (_, suggestion) => {
            lines.extend(
                suggestion
                    .as_ref()
                    .map(|path| format!("It may be at {}.", safe(path))),
            );
            lines.push(format!(
                "Where is it now? Run `kinfolio in-place choose {id} PATH`, `get-back {id} PLACE` or `give-up {id}`."
            ));
        }
    }
    if folder.to_get_back > 0 {
        lines.push(format!(
            "{} still to be written from the backup.",
            counted(folder.to_get_back, "file is", "files are")
        ));
    }
    lines.extend(
        folder
            .trouble
            .as_ref()
            .map(|trouble| format!("The last attempt failed: {}.", safe(trouble))),
    );
    if folder.spare_copies > 0 {
        lines.push(format!(
            "The library has copies of {} too. `kinfolio in-place free-room {id}` frees {}.",
            counted(folder.spare_copies, "file", "files"),
            bytes(folder.spare_bytes)
        ));
    }
    lines
}

fn reason(folder: &FolderInPlace, question: FolderQuestion) -> String {
    let day = folder
        .seen_at
        .as_deref()
        .and_then(|at| at.split('T').next());
    match question {
        FolderQuestion::FolderGone => "Kinfolio cannot find this folder.".to_owned(),
        FolderQuestion::FilesGone => format!(
            "Kinfolio cannot find {} of its files.",
            grouped(folder.missing)
        ),
        FolderQuestion::FilesMoved => {
            "Its photos have moved to a folder in which new ones are not added.".to_owned()
        }
        FolderQuestion::CopyFound => {
            "Its disk is not connected, and another disk has a folder with many of its photos."
                .to_owned()
        }
        FolderQuestion::Unreadable => "Kinfolio may not read this folder.".to_owned(),
        FolderQuestion::TwoDisks => {
            "Two connected disks have the same serial number, and this folder was found on both."
                .to_owned()
        }
        FolderQuestion::Overdue => format!(
            "Its disk was last seen on {}, so its files no longer count.",
            day.unwrap_or("an unknown day")
        ),
        FolderQuestion::DeviceGone => {
            "It was on a device that is no longer in the household.".to_owned()
        }
    }
}

fn describe_choice(&FolderChosen { found, sought }: &FolderChosen) -> String {
    if found == sought {
        return format!(
            "The folder is in place again, with {}.\n",
            counted(found, "file", "files")
        );
    }
    format!(
        "{} of {} were found there. `kinfolio in-place` asks where the others are.\n",
        grouped(found),
        counted(sought, "file", "files")
    )
}

fn describe_written(coming: &FolderComing) -> String {
    let mut text = format!(
        "{} written to {}.\n",
        counted(coming.files, "file was", "files were"),
        safe(&coming.path)
    );
    if coming.left_out > 0 {
        push_line!(
            text,
            "{} left out: hidden and trashed photos stay in the library, and `kinfolio search is:lost` lists those without a copy.",
            counted(coming.left_out, "file was", "files were")
        );
    }
    text
}

fn describe_freed(folder: &FolderInPlace) -> String {
    let mut text = format!(
        "{} deleted from the library.\n",
        counted(folder.freed, "copy was", "copies were")
    );
    if folder.spare_copies > 0 {
        push_line!(
            text,
            "{} kept, because the file or its copy in the backup could not be confirmed.",
            counted(folder.spare_copies, "copy was", "copies were")
        );
    }
    text
}
