//! `kinfolio export --keep-updated` and `--stop-updating`.

use std::process::ExitCode;

use kinfolio_api_types::updated::{NewUpdatedFolder, UpdatedFolders};

use super::{ExportArgs, asked};
use crate::api::{Api, with_parameters};
use crate::failure::{PARTLY_DONE, Result};
use crate::output::{Output, push_line, safe};

const ROUTE: &str = "/api/v1/exports/folders";

pub(super) async fn run(api: &Api, args: &ExportArgs, output: &Output) -> Result<ExitCode> {
    let body = asked(api, args).await?;
    let all: UpdatedFolders = if args.stop_updating {
        api.delete(&with_parameters(ROUTE, &[("path", &body.to)]))
            .await?
    } else {
        api.post(
            ROUTE,
            &NewUpdatedFolder {
                path: body.to.clone(),
                template: body.template,
                wait: true,
            },
        )
        .await?
    };
    output.print(&all, describe)?;
    let has_failed = all
        .folders
        .iter()
        .any(|folder| folder.path == body.to && folder.trouble.is_some());
    Ok(ExitCode::from(if has_failed { PARTLY_DONE } else { 0 }))
}

fn describe(all: &UpdatedFolders) -> String {
    if all.folders.is_empty() {
        return "No folder is kept up to date.\n".to_owned();
    }
    let mut text =
        "These folders are kept up to date while the app or `kinfolio serve` runs:\n".to_owned();
    for folder in &all.folders {
        push_line!(text, "  {}  {}", safe(&folder.path), safe(&folder.template));
        if let Some(trouble) = &folder.trouble {
            push_line!(text, "    It is not complete: {}", safe(trouble));
        }
    }
    text
}
