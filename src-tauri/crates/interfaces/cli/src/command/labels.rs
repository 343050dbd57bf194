//! `kinfolio tags`, `albums` and `people`: list, add, rename, merge and remove labels. `kinfolio cameras` only lists.

use std::collections::BTreeMap;

use clap::{Args, Subcommand};
use kinfolio_api_types::State;
use kinfolio_api_types::change::EditsDone;
use kinfolio_api_types::labels::{Counted, LabelChange, NewLabel};

use crate::api::{Api, encoded};
use crate::failure::Result;
use crate::output::{Output, PASSED_ON, counted, grouped, push_line, safe};
use crate::sharing;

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
        /// Do not ask for confirmation if a link will show more photos
        #[arg(long)]
        yes: bool,
    },
    /// Remove one and everything nested in it from all photos; the photos stay
    Remove {
        /// Its name
        #[arg(value_name = "NAME")]
        name: String,
        /// Do not ask for confirmation if a link will show more photos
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
            let body = LabelChange { name: to.clone() };
            sharing::send(api, (hyper::Method::PATCH, &one(from)), &body, output, *yes).await?
        }
        Some(LabelsCommand::Remove { name, yes }) => {
            sharing::send(api, (hyper::Method::DELETE, &one(name)), &(), output, *yes).await?
        }
    };
    output.print(&done, describe)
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
