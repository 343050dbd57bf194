//! `kinfolio purge`: permanently deletes the originals of photos in the trash, on all devices and in the bucket.

use clap::Args;
use kinfolio_api_types::State;
use kinfolio_api_types::change::{EditsDone, PurgeBody};
use kinfolio_api_types::foreseen::PurgeForeseen;
use kinfolio_library::catalog::FileHash;

use super::chosen::{NameMatch, PhotoSelection, chosen};
use super::search::with_query;
use crate::api::Api;
use crate::arguments::query;
use crate::failure::{Failure, Result};
use crate::output::{Output, counted, grouped, print_error, safe};

#[derive(Debug, Args)]
pub(crate) struct PurgeArgs {
    /// Photo ids or file names, or one query (is:trashed selects the whole trash)
    #[arg(required = true, value_name = "QUERY-or-ID", value_parser = query)]
    pub(crate) photos: Vec<String>,
    /// Purge this photo even if only its last copy is known to be good; may be repeated
    #[arg(long = "last-copy", value_name = "ID")]
    pub(crate) last_copies: Vec<FileHash>,
    /// Do not ask for confirmation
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
    let body = PurgeBody {
        ids,
        query: words.as_ref().map(|words| words.query.clone()),
        except: None,
        group: false,
        last_copies: args.last_copies.clone(),
    };
    let query = body.query.clone().unwrap_or_default();
    // Without a terminal, refuse words that look like a file name first. At a terminal, ask after all warnings.
    let asks = output.asks(args.yes);
    if let Some(words) = words.as_ref().filter(|_| !asks) {
        words.are_meant(api, output, args.yes).await?;
    }
    let doubted = warn(api, &body)
        .await
        .map_err(|failure| with_query(failure, &query))?;
    let asked = match words.filter(|_| asks) {
        Some(words) => words.are_meant(api, output, args.yes).await?,
        None => false,
    };
    if let Some(photos) = doubted.filter(|_| asks && !asked) {
        output.agreed(&format!("Purge {photos} now?")).await?;
    }
    api.post("/api/v1/purge", &body)
        .await
        .map_err(|failure| with_query(failure, &query))
}

/// Warns about unreachable devices, which may still restore photos from the trash, and reports the number of photos.
/// At a terminal, the user decides whether to wait for these devices.
async fn warn(api: &Api, body: &PurgeBody) -> Result<Option<String>> {
    let foreseen: Result<_, _> = api.post("/api/v1/purge/preview", body).await;
    let foreseen: PurgeForeseen = match foreseen {
        // The running node has an older version, which cannot report this.
        Err(Failure::Api(problem)) if matches!(problem.status, 404 | 405) => return Ok(None),
        foreseen => foreseen?,
    };
    let named = body.last_copies.iter().map(ToString::to_string);
    let named: Vec<_> = named.collect();
    let is_refused = foreseen.last_copies.iter().any(|id| !named.contains(id));
    if foreseen.photos == 0 || foreseen.away.is_empty() || is_refused {
        return Ok(None);
    }
    let names = foreseen.away.iter().map(|one| safe(&one.name));
    let names = names.collect::<Vec<_>>().join(", ");
    print_error(&format!(
        "kinfolio: {} unreachable ({names}): photos that were restored or changed there come back. The files that \
         it has no copy of are deleted once it has synced.",
        counted(foreseen.away.len() as u64, "device is", "devices are"),
    ));
    Ok(Some(counted(foreseen.photos, "photo", "photos")))
}

fn describe(done: &EditsDone) -> String {
    let photos = counted(done.photos, "photo", "photos");
    match (done.photos, done.state) {
        (0, _) => "No photo matches; nothing was purged.\n".to_owned(),
        (_, State::Committed) => format!(
            "{photos} purged in block {}: the originals are deleted from every device as it syncs, and from the \
            household's bucket.\n",
            grouped(done.height)
        ),
        (_, State::Pending) => format!(
            "{photos} will be purged as soon as a majority of the household's devices can be reached, and any \
             device with an older version.\n"
        ),
    }
}
