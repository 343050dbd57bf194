//! `kinfolio tags`, `albums` and `people`: list, add, rename, merge and remove labels. `kinfolio cameras` only lists.

use std::collections::BTreeMap;

use clap::{Args, Subcommand};
use kinfolio_api_types::State;
use kinfolio_api_types::change::EditsDone;
use kinfolio_api_types::labels::{Counted, LabelChange, NewLabel};
use kinfolio_library::catalog::{LabelKind, LabelRename};
use kinfolio_library::labels::is_same_name;

use crate::api::{Api, encoded};
use crate::failure::Result;
use crate::output::{Output, PASSED_ON, counted, grouped, print_error, push_line, safe};

#[derive(Debug, Default, Args)]
pub(crate) struct LabelsArgs {
    #[command(subcommand)]
    pub(crate) command: Option<LabelsCommand>,
}

#[derive(Debug, Subcommand)]
pub(crate) enum LabelsCommand {
    /// Create one without photos
    Add {
        /// Its name
        #[arg(value_name = "NAME")]
        name: String,
    },
    /// Rename one and everything nested in it; if the new name exists, the two are merged
    Rename {
        /// Its current name
        #[arg(value_name = "FROM")]
        from: String,
        /// Its new name
        #[arg(value_name = "TO")]
        to: String,
        /// Do not ask for confirmation if the two are merged
        #[arg(long)]
        yes: bool,
    },
    /// Remove one and everything nested in it from all photos; the photos stay
    Remove {
        /// Its name
        #[arg(value_name = "NAME")]
        name: String,
        /// Do not ask for confirmation; a script needs this
        #[arg(long)]
        yes: bool,
    },
}

/// A kind of label: its route, which is also its key in the response.
#[derive(Clone, Copy)]
pub(crate) struct CountedList(&'static str);

pub(crate) const TAGS: CountedList = CountedList("tags");
pub(crate) const ALBUMS: CountedList = CountedList("albums");
pub(crate) const PEOPLE: CountedList = CountedList("people");
pub(crate) const CAMERAS: CountedList = CountedList("cameras");

pub(crate) async fn run(
    api: &Api,
    CountedList(route): CountedList,
    args: &LabelsArgs,
    output: &Output,
) -> Result<()> {
    let path = format!("/api/v1/{route}");
    let one = |name: &str| format!("{path}/{}", encoded(name));
    let done: EditsDone = match &args.command {
        None => {
            let listed: BTreeMap<String, Vec<Counted>> = api.get(&path).await?;
            return output.print(&listed, |listed| {
                listed.values().map(|labels| describe_all(labels)).collect()
            });
        }
        Some(LabelsCommand::Add { name }) => {
            let body = NewLabel { name: name.clone() };
            api.post(&path, &body).await?
        }
        Some(LabelsCommand::Rename { from, to, yes }) => {
            if !yes {
                ask(api, route, from, Some(to), output).await?;
            }
            let body = LabelChange { name: to.clone() };
            api.with_progress(api.send(hyper::Method::PATCH, &one(from), &body))
                .await?
        }
        Some(LabelsCommand::Remove { name, yes }) => {
            if !yes {
                ask(api, route, name, None, output).await?;
            }
            api.with_progress(api.send(hyper::Method::DELETE, &one(name), &()))
                .await?
        }
    };
    output.print(&done, describe)
}

/// Asks before a label is removed or merged, as the app does. The library itself refuses a name that it does not have.
async fn ask(api: &Api, route: &str, from: &str, to: Option<&str>, output: &Output) -> Result<()> {
    let list = match route {
        "tags" => LabelKind::Tags,
        "albums" => LabelKind::Albums,
        _ => LabelKind::People,
    };
    let listed: BTreeMap<String, Vec<Counted>> = api.get(&format!("/api/v1/{route}")).await?;
    let names = Vec::from_iter(listed.into_values().flatten().map(|label| label.name));
    let Some(effect) = effect(list, &names, from, to) else {
        return Ok(());
    };
    print_error(&format!("kinfolio: {}", safe(&effect)));
    output.confirm("Continue?", false).await
}

/// What a removal or a merge does. `None` for a plain rename, and for a name that is invalid or not among `names`.
fn effect(list: LabelKind, names: &[String], from: &str, to: Option<&str>) -> Option<String> {
    let typed = list.label(from).ok()?;
    let spellings = names.iter().filter(|name| is_same_name(name, &typed));
    let from = match Vec::from_iter(spellings)[..] {
        [only] => only.clone(),
        _ => typed,
    };
    let to = to.map(|to| list.label(to)).transpose().ok()?;
    let moved = LabelRename { list, from, to };
    let (affected, others): (Vec<_>, Vec<_>) = names.iter().partition(|name| moved.affects(name));
    if moved.to.is_none() {
        let nested = if affected.iter().any(|name| **name != moved.from) {
            " and the tags in it"
        } else {
            ""
        };
        let name = &moved.from;
        return (!affected.is_empty()).then(|| {
            format!(
                "this removes the {list} “{name}”{nested} from all photos, which stay in the library"
            )
        });
    }
    affected.iter().find_map(|name| {
        let renamed = moved.renamed(name)?;
        let other = others.iter().find(|other| is_same_name(other, &renamed))?;
        Some(format!(
            "the {list} “{other}” exists already, so this merges “{name}” with it"
        ))
    })
}

fn describe_all(labels: &[Counted]) -> String {
    let mut text = String::new();
    for label in labels {
        push_line!(text, "{:>9}  {}", grouped(label.count), safe(&label.name));
    }
    text
}

fn describe(done: &EditsDone) -> String {
    let photos = match done.photos {
        0 => String::new(),
        photos => format!(", on {}", counted(photos, "photo", "photos")),
    };
    match done.state {
        State::Committed => format!("Done in block {}{photos}.\n", grouped(done.height)),
        State::Pending => {
            format!("Done here{photos}; {PASSED_ON}.\n")
        }
    }
}
