//! `kinfolio held`: lists the changes that wait for a person, and shares them or leaves them out.

use std::collections::BTreeSet;

use clap::{ArgGroup, Args, Subcommand};
use kinfolio_api_types::held::{
    HeldAnswer, HeldAnswered, HeldBody, HeldChanges, HeldWhat, HeldWhy,
};
use kinfolio_library::catalog::WaitingId;

use super::history::{changed, relabelled};
use crate::api::{Api, encoded};
use crate::failure::{Failure, Result};
use crate::output::{Output, counted, push_line, safe};

const PATH: &str = "/api/v1/held-changes";

#[derive(Debug, Args)]
pub(crate) struct HeldArgs {
    #[command(subcommand)]
    command: Option<HeldCommand>,
}

#[derive(Debug, Subcommand)]
enum HeldCommand {
    /// Share changes with the visitors of links, or apply those of another branch
    Apply(Chosen),
    /// Leave changes out of links, or discard those of another branch; no file is changed or deleted
    Discard(Chosen),
}

#[derive(Debug, Args)]
#[command(group = ArgGroup::new("changes").required(true).args(["ids", "all", "album"]))]
struct Chosen {
    /// The ids of the changes
    #[arg(value_name = "ID")]
    ids: Vec<WaitingId>,
    /// All changes that wait
    #[arg(long)]
    all: bool,
    /// All changes of this album that are not shared yet
    #[arg(long, value_name = "NAME")]
    album: Option<String>,
    /// With --album: only the photos that have joined it, and no other changes
    #[arg(long, requires = "album", conflicts_with_all = ["ids", "all"])]
    new: bool,
}

pub(crate) async fn run(api: &Api, args: &HeldArgs, output: &Output) -> Result<()> {
    let (chosen, apply) = match &args.command {
        None => return output.print(&api.get(PATH).await?, describe),
        Some(HeldCommand::Apply(chosen)) => (chosen, true),
        Some(HeldCommand::Discard(chosen)) => (chosen, false),
    };
    let ids = if chosen.all {
        api.get::<HeldChanges>(PATH).await?.ids
    } else if let Some(album) = &chosen.album {
        api.get::<HeldChanges>(&format!(
            "{PATH}?album={}&new={}",
            encoded(album),
            chosen.new
        ))
        .await?
        .ids
    } else {
        chosen.ids.clone()
    };
    let named = BTreeSet::from_iter(&chosen.ids).len() as u64;
    let done: HeldAnswered = api.post(PATH, &HeldAnswer { ids, apply }).await?;
    output.print(&done, |done| {
        let how = if apply { "applied" } else { "discarded" };
        format!("{} {how}.\n", counted(done.changes, "change", "changes"))
    })?;
    match named.saturating_sub(done.changes) {
        0 => Ok(()),
        unknown => Err(Failure::NotHeld(unknown)),
    }
}

fn describe(all: &HeldChanges) -> String {
    if all.ids.is_empty() {
        return "No change waits.\n".to_owned();
    }
    let mut text = String::new();
    for held in &all.changes {
        push_line!(text, "{}  {}", held.id, safe(&what(held)));
        if !held.albums.is_empty() {
            push_line!(
                text,
                "{:18}not shared yet through the link to “{}”{}",
                "",
                safe(&held.albums.join("”, “")),
                match held.why {
                    Some(HeldWhy::Withdrawn) => ", because the photo was taken off it",
                    Some(HeldWhy::VersionAway) => ", whose version of the photo is out of reach",
                    _ => "",
                }
            );
        }
        if held.unhides {
            push_line!(text, "{:18}it could show a hidden photo", "");
        }
    }
    let count = counted(all.ids.len() as u64, "change waits", "changes wait");
    push_line!(
        text,
        "{count}: run `kinfolio held apply` or `kinfolio held discard`, with ids or with --all."
    );
    text
}

fn what(held: &HeldBody) -> String {
    let change = held
        .change
        .as_ref()
        .map(|change| changed(change).join(", "));
    let change = change.unwrap_or_default();
    let what = match held.what {
        HeldWhat::Changed => change,
        HeldWhat::FileChanged if change.is_empty() => {
            "another program has changed the file".to_owned()
        }
        HeldWhat::FileChanged => format!("another program has changed the file: {change}"),
        HeldWhat::Moved => "in another folder".to_owned(),
        HeldWhat::Label => relabelled(held.label.as_ref()),
        HeldWhat::Undo => "an undo".to_owned(),
        HeldWhat::Other => "a change of an album, a place or a file".to_owned(),
    };
    match &held.photos[..] {
        [] => what,
        [photo] if held.files == 1 => format!("{}: {what}", photo.name),
        [first, ..] => format!("{} and {} more: {what}", first.name, held.files - 1),
    }
}
