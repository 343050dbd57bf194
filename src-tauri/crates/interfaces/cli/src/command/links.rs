//! `kinfolio links`: lists the links to albums, and adds or revokes one.

use clap::{Args, Subcommand};
use kinfolio_api_types::State;
use kinfolio_api_types::labels::Defined;
use kinfolio_api_types::links::{LinkCreated, Links, NewLinkBody};
use kinfolio_library::catalog::Span;

use crate::api::{Api, encoded};
use crate::failure::Result;
use crate::output::{Output, print_error, push_line, safe};

const PATH: &str = "/api/v1/links";

#[derive(Debug, Args)]
pub(crate) struct LinksArgs {
    #[command(subcommand)]
    command: Option<LinksCommand>,
}

#[derive(Debug, Subcommand)]
enum LinksCommand {
    /// Create a link to an album and print it; it is not shown again
    Add {
        /// The album's name
        #[arg(value_name = "ALBUM")]
        album: String,
        /// How long it works, such as 90d or 12h
        #[arg(long, value_name = "TIME", default_value = "30d")]
        expires: Span,
        /// Let visitors add photos
        #[arg(long)]
        uploads: bool,
        /// Let visitors download originals, which can contain places and names
        #[arg(long)]
        originals: bool,
    },
    /// Revoke a link on all devices
    Revoke {
        /// Its id
        #[arg(value_name = "ID")]
        id: String,
    },
}

pub(crate) async fn run(api: &Api, args: &LinksArgs, output: &Output) -> Result<()> {
    let warn = |state| {
        if state == State::Pending {
            print_error("Other devices learn of this when a majority of them can be reached.");
        }
    };
    match &args.command {
        None => output.print(&api.get(PATH).await?, describe),
        Some(LinksCommand::Add {
            album,
            expires,
            uploads,
            originals,
        }) => {
            let body = NewLinkBody {
                album: album.clone(),
                expires: expires.to_string(),
                password: None,
                uploads: *uploads,
                originals: *originals,
            };
            let created: LinkCreated = api.post(PATH, &body).await?;
            warn(created.state);
            output.print(&created, |created| format!("{}\n", safe(&created.url)))
        }
        Some(LinksCommand::Revoke { id }) => {
            let done: Defined = api.delete(&format!("{PATH}/{}", encoded(id))).await?;
            warn(done.state);
            output.print(&done, |_| "Revoked.\n".to_owned())
        }
    }
}

fn describe(all: &Links) -> String {
    if all.links.is_empty() {
        return "No album is shared. Share one with `kinfolio links add ALBUM`.\n".to_owned();
    }
    let mut text = String::new();
    for link in &all.links {
        let state = if link.expired { "expired" } else { "until  " };
        let day = link.expires_at.get(..10);
        push_line!(
            text,
            "{}  {state} {}  {}",
            link.id,
            day.unwrap_or_default(),
            safe(&link.album)
        );
    }
    text
}
