//! `kinfolio links`: lists the links to albums and those in the cloud, and adds or revokes one.

use std::time::Duration;

use axum::http::Method;
use clap::{Args, Subcommand};
use kinfolio_api_types::State;
use kinfolio_api_types::cloud_links::{
    CloudLinkState, CloudLinks, LinkBucket, LinkUpload, NewCloudLink,
};
use kinfolio_api_types::labels::Defined;
use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_api_types::links::{LinkCreated, Links, NewLinkBody};
use kinfolio_library::catalog::Span;

use crate::api::{Api, encoded};
use crate::failure::{Failure, Result};
use crate::output::{Output, counted, print_error, push_line, safe};

const PATH: &str = "/api/v1/links";
const CLOUD_PATH: &str = "/api/v1/cloud-links";

/// How often the progress of an upload is read.
const LOOK_AGAIN: Duration = Duration::from_millis(200);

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
        /// Put encrypted copies into the family's cloud, where they can be seen for a week while all devices are off
        #[arg(long, conflicts_with_all = ["expires", "uploads", "originals"])]
        cloud: bool,
    },
    /// Name a bucket for links in the cloud; without one, they go to the backup's cloud
    Bucket {
        /// s3://… or az://…
        #[arg(value_name = "ADDRESS")]
        address: Option<String>,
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
            album, cloud: true, ..
        }) => {
            let upload = upload(api, album).await?;
            output.print(&upload, |upload| {
                format!("{}\n", safe(upload.url.as_deref().unwrap_or_default()))
            })
        }
        Some(LinksCommand::Bucket { address }) => {
            let body = LinkBucket {
                bucket: address.clone(),
            };
            let cloud: CloudLinks = api
                .send(Method::PUT, &format!("{CLOUD_PATH}/bucket"), &body)
                .await?;
            output.print(&cloud, |cloud| match &cloud.bucket {
                Some(bucket) => format!("New links in the cloud go to {}.\n", safe(bucket)),
                None => "The household has no cloud for links.\n".to_owned(),
            })
        }
        Some(LinksCommand::Add {
            album,
            expires,
            uploads,
            originals,
            cloud: false,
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
            super::older_devices::warn_of_access(api).await;
            let left: Links = api.get(PATH).await?;
            let is_open = left
                .cloud
                .links
                .iter()
                .any(|link| link.id == *id && link.state == CloudLinkState::Revoking);
            let text = if is_open {
                "The link works until its files are deleted. The next device that reaches the cloud does that.\n"
            } else {
                "Revoked.\n"
            };
            output.print(&done, |_| text.to_owned())
        }
    }
}

/// Puts an album into the cloud, and waits for the address.
async fn upload(api: &Api, album: &str) -> Result<LinkUpload> {
    let body = NewCloudLink {
        size: None,
        album: Some(album.to_owned()),
        ids: None,
        query: None,
        except: None,
    };
    let mut upload: LinkUpload = api.post(CLOUD_PATH, &body).await?;
    let estimate = upload.estimate.clone();
    print_error(&format!(
        "Uploading {}, about {} MB.",
        counted(estimate.photos, "photo", "photos"),
        estimate.bytes.div_ceil(1_000_000)
    ));
    if estimate.large_videos > 0 {
        let videos = counted(estimate.large_videos, "video is", "videos are");
        print_error(&format!(
            "{videos} larger than {} MB, and left out.",
            estimate.video_bytes_max / 1_000_000
        ));
    }
    if api
        .get::<LedgerStatus>("/api/v1/ledger")
        .await?
        .power
        .waits_for_network
    {
        print_error(
            "The upload waits on this metered network: run `kinfolio transfers --continue-anyway metered`.",
        );
    }
    while upload.url.is_none() {
        if let Some(reason) = upload.error {
            return Err(Failure::NoLink(reason));
        }
        tokio::time::sleep(LOOK_AGAIN).await;
        let all: Links = api.get(PATH).await?;
        let found = all
            .cloud
            .uploads
            .into_iter()
            .find(|one| one.id == upload.id);
        let interrupted =
            || Failure::NoLink("the upload was interrupted: start it again".to_owned());
        upload = found.ok_or_else(interrupted)?;
    }
    if upload.left_out > 0 {
        print_error(&format!(
            "{} left out. The log says why.",
            counted(upload.left_out, "photo was", "photos were")
        ));
    }
    Ok(upload)
}

fn describe(all: &Links) -> String {
    if all.links.is_empty() && all.cloud.links.is_empty() {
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
    for link in &all.cloud.links {
        let state = match link.state {
            CloudLinkState::Uploading => "being uploaded",
            CloudLinkState::Open if link.photos_to_remove > 0 => {
                "in the cloud, with photos that are still to be removed"
            }
            CloudLinkState::Open => "in the cloud",
            CloudLinkState::Revoking => "revoked, and open until its files are deleted",
            CloudLinkState::Ended => "ended, with files that are still to be deleted",
        };
        let title = match link.title.as_str() {
            "" => counted(link.photos, "photo", "photos"),
            title => safe(title),
        };
        push_line!(
            text,
            "{}  until   {:.10}  {title} ({state})",
            link.id,
            link.expires_at
        );
    }
    text
}
