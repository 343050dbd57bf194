//! `kinfolio resume-access`: lists the links, tokens and phones that a restore has switched off, and switches them on.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use kinfolio_api_types::paused_access::{
    AccessResumed, PausedAccessList, PausedBody, PausedKindBody,
};

use crate::api::{Api, encoded};
use crate::failure::Result;
use crate::output::{Output, print_error, push_line, safe};

const PAUSED: &str = "/api/v1/backup/paused-access";

const NOTHING_PAUSED: &str = "No restore has switched links or tokens off here.\n";

#[derive(Debug, Args)]
pub(crate) struct ResumeAccessArgs {
    /// Only list what waits, with the ids
    #[arg(long, conflicts_with = "except")]
    list: bool,
    /// Revoke this one instead; may be repeated
    #[arg(long, value_name = "ID", value_parser = NonEmptyStringValueParser::new())]
    except: Vec<String>,
    /// Do not ask for confirmation
    #[arg(long)]
    yes: bool,
}

pub(crate) async fn run(api: &Api, args: &ResumeAccessArgs, output: &Output) -> Result<()> {
    if args.list {
        return output.print(&api.get(PAUSED).await?, |all: &PausedAccessList| {
            if all.paused.is_empty() {
                NOTHING_PAUSED.to_owned()
            } else {
                lines(&all.paused)
            }
        });
    }
    if output.asks(args.yes) {
        let PausedAccessList { mut paused } = api.get(PAUSED).await?;
        paused.retain(|one| !args.except.contains(&one.id));
        if !paused.is_empty() {
            print_error(lines(&paused).trim_end());
            let question = "Switch these on again? `--except ID` revokes one instead.";
            output.agreed(question).await?;
        }
    }
    let except = encoded(&args.except.join(","));
    let path = format!("/api/v1/backup/resume-access?except={except}");
    output.print(&api.post(&path, &()).await?, describe)
}

fn describe(resumed: &AccessResumed) -> String {
    if !resumed.resumed {
        return NOTHING_PAUSED.to_owned();
    }
    let parts = [
        ("These work again:", &resumed.working),
        ("These are revoked:", &resumed.revoked),
    ];
    let parts = parts.into_iter().filter(|(_, all)| !all.is_empty());
    let parts = parts.map(|(title, all)| format!("{title}\n{}", lines(all)));
    parts
        .chain(["Nothing waits any more.\n".to_owned()])
        .collect()
}

fn lines(all: &[PausedBody]) -> String {
    let mut text = String::new();
    for one in all {
        let kind = match one.kind {
            PausedKindBody::Link => "link to",
            PausedKindBody::Token => "token",
            PausedKindBody::Phone => "phone",
        };
        let scope = one.scope.map(|scope| format!(", scope {scope}"));
        push_line!(
            text,
            "{}  {kind} {:?}{}, created {}",
            one.id,
            safe(&one.name),
            scope.unwrap_or_default(),
            one.created_at.split('T').next().unwrap_or_default()
        );
    }
    text
}
