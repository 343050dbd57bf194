//! `kinfolio purge`: permanently deletes the originals of photos in the trash, on all devices and in the bucket.

use clap::Args;
use kinfolio_api_types::State;
use kinfolio_api_types::change::{EditsDone, PurgeBody};
use kinfolio_api_types::foreseen::PurgeForeseen;
use kinfolio_library::catalog::FileHash;

use super::chosen::{NameMatch, PhotoSelection, chosen};
use super::search::{did_you_mean, with_query};
use crate::api::Api;
use crate::arguments::query;
use crate::failure::Result;
use crate::output::{Output, counted, grouped, print_error, safe};

#[derive(Debug, Args)]
pub(crate) struct PurgeArgs {
    /// Photo ids or file names, or one query (is:trashed selects the whole trash)
    #[arg(required = true, value_name = "QUERY-or-ID", value_parser = query)]
    pub(crate) photos: Vec<String>,
    /// Purge this photo even if only its last copy is known to be good; may be repeated
    #[arg(long = "last-copy", value_name = "ID")]
    pub(crate) last_copies: Vec<FileHash>,
    /// Do not ask for confirmation; a script needs this
    #[arg(long)]
    pub(crate) yes: bool,
}

pub(crate) async fn run(api: &Api, args: &PurgeArgs, output: &Output) -> Result<()> {
    output.print(&purge(api, args, output).await?, describe)
}

async fn purge(api: &Api, args: &PurgeArgs, output: &Output) -> Result<EditsDone> {
    let (ids, words) = match chosen(api, &args.photos, NameMatch::Trashed).await? {
        PhotoSelection::Photos(ids) => (Some(ids), None),
        PhotoSelection::QueryWords(words) => (None, Some(words)),
    };
    let query = words.as_ref().map(|words| words.query.clone());
    let explained = |failure| with_query(failure, query.as_deref().unwrap_or_default());
    let mut body = PurgeBody {
        ids,
        query: query.clone(),
        except: None,
        group: false,
        last_copies: args.last_copies.clone(),
    };
    let asks = output.asks(args.yes);
    match &words {
        Some(words) if asks => words.tell(),
        Some(words) => words.are_meant(api, output, args.yes).await?,
        None => {}
    }
    let foreseen = api.post("/api/v1/purge/preview", &body).await;
    let foreseen: PurgeForeseen = foreseen.map_err(explained)?;
    warn(&foreseen);
    if !args.yes {
        // The answer is about these photos, and not about one that somebody trashes while the question is open.
        let ids = foreseen.ids.iter().filter_map(|id| id.parse().ok());
        (body.ids, body.query) = (Some(ids.collect()), None);
        if foreseen.photos > 0 {
            let photos = counted(foreseen.photos, "photo", "photos");
            print_error(&format!(
                "kinfolio: this deletes {photos} for good, on all devices and in the backup"
            ));
            output.confirm("Continue?", args.yes).await?;
        }
    }
    let mut done: EditsDone = api.post("/api/v1/purge", &body).await.map_err(explained)?;
    if let Some(words) = words.filter(|_| done.photos == 0) {
        done.did_you_mean = words.search(api).await?.did_you_mean;
    }
    Ok(done)
}

/// Warns about unreachable devices, which may still restore photos from the trash.
fn warn(foreseen: &PurgeForeseen) {
    if foreseen.photos == 0 || foreseen.away.is_empty() {
        return;
    }
    let names = foreseen.away.iter().map(|one| safe(&one.name));
    let names = names.collect::<Vec<_>>().join(", ");
    print_error(&format!(
        "kinfolio: {} unreachable ({names}): photos that were restored or changed there come back. The files that \
         it has no copy of are deleted once it has synced.",
        counted(foreseen.away.len() as u64, "device is", "devices are"),
    ));
}

fn describe(done: &EditsDone) -> String {
    let photos = counted(done.photos, "photo", "photos");
    match (done.photos, done.state) {
        (0, _) => format!(
            "No photo matches; nothing was purged.\n{}",
            did_you_mean(&done.did_you_mean)
        ),
        (_, State::Committed) => format!(
            "{photos} purged in block {}: the originals are deleted from every device as it syncs, and from the \
            household's bucket.\n",
            grouped(done.height)
        ),
        (_, State::Pending) => format!(
            "{photos} will be purged as soon as a majority of the household's devices can be reached.\n"
        ),
    }
}
