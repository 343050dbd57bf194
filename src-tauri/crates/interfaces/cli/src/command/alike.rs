//! `kinfolio alike`: lists photos that look alike, and keeps the best of a group.

use clap::Args;
use kinfolio_api_types::alike::{AlikeBody, KeepBody};
use kinfolio_library::catalog::FileHash;

use crate::api::Api;
use crate::failure::Result;
use crate::output::{Output, counted, push_line, safe};

#[derive(Debug, Args)]
pub(crate) struct AlikeArgs {
    /// Maximum number of groups to list
    #[arg(long, value_name = "N", default_value_t = 50,
          value_parser = clap::value_parser!(u32).range(1..=500))]
    pub(crate) limit: u32,
    /// Include archived photos
    #[arg(long, conflicts_with = "keep")]
    pub(crate) archived: bool,
    /// Keep this photo; it gets the tags, albums, people and best rating of the others
    #[arg(long, value_name = "ID", requires = "others")]
    pub(crate) keep: Option<FileHash>,
    /// The other photos, which are moved to the trash
    #[arg(value_name = "ID", requires = "keep")]
    pub(crate) others: Vec<FileHash>,
    /// Accepted like that of other commands, although nothing is asked
    #[arg(long, hide = true, requires = "keep")]
    pub(crate) yes: bool,
}

pub(crate) async fn run(api: &Api, args: &AlikeArgs, output: &Output) -> Result<()> {
    if let Some(keep) = args.keep {
        let others = args.others.clone();
        let body = KeepBody {
            keep,
            others,
            group: None,
        };
        let done: kinfolio_api_types::change::EditsDone = api
            .with_progress(api.post("/api/v1/alike/keep", &body))
            .await?;
        return output.print(&done, |done| {
            let others = counted(done.photos.saturating_sub(1), "other", "others");
            let fate = if done.stayed.is_empty() {
                ", now in the trash".to_owned()
            } else {
                format!(
                    ". These files have more to offer, and stay: {}",
                    safe(&done.stayed.join(", "))
                )
            };
            format!(
                "Kept the photo and added the details of {others}{fate}. To undo: kinfolio undo\n"
            )
        });
    }
    let path = format!(
        "/api/v1/alike?limit={}&archived={}",
        args.limit, args.archived
    );
    let found: AlikeBody = api.get(&path).await?;
    output.print(&found, describe)
}

fn describe(found: &AlikeBody) -> String {
    let mut text = String::new();
    for group in &found.groups {
        for (at, photo) in group.photos.iter().enumerate() {
            let mark = match at {
                0 => "best",
                _ if group.keep.contains(&photo.id) => "keep",
                _ => "",
            };
            push_line!(
                text,
                "{mark:<4}  {}  {:>5} × {:<5}  {}",
                photo.id,
                photo.width,
                photo.height,
                safe(&photo.name)
            );
        }
        text.push('\n');
    }
    let groups = counted(found.total, "group", "groups");
    push_line!(text, "{groups} of photos that look alike.");
    text
}
