//! `kinfolio undo`: undoes this device's last change in the whole household.

use clap::Args;
use kinfolio_api_types::State;
use kinfolio_api_types::change::{UndoDone, UndoneWhat};
use kinfolio_api_types::foreseen::UndoForeseen;

use super::history::{changed, relabelled};
use crate::api::Api;
use crate::failure::Result;
use crate::output::{Output, PASSED_ON, counted, print_error, safe};

#[derive(Debug, Args)]
pub(crate) struct UndoArgs {
    /// Do not ask for confirmation
    #[arg(long)]
    pub(crate) yes: bool,
}

pub(crate) async fn run(api: &Api, args: &UndoArgs, output: &Output) -> Result<()> {
    output.print(&undo(api, args, output).await?, describe)
}

async fn undo(api: &Api, args: &UndoArgs, output: &Output) -> Result<UndoDone> {
    let mut path = "/api/v1/undo".to_owned();
    // If there is nothing to undo, the undo itself says so.
    if let Ok(foreseen) = api.get::<UndoForeseen>(&path).await
        && foreseen.gone > 0
    {
        print_error(&format!("kinfolio: {}", gone(&foreseen)));
        output.confirm("Undo it now?", args.yes).await?;
        // Somebody may have made another change while the question was open.
        path.extend(foreseen.action.map(|action| format!("?action={action}")));
    }
    api.with_progress(api.post(&path, &())).await
}

/// Warns about originals that nobody can open after the undo.
fn gone(foreseen: &UndoForeseen) -> String {
    let names = foreseen.gone_names.iter().map(|name| safe(name));
    let mut names = names.collect::<Vec<_>>().join(", ");
    if foreseen.gone > foreseen.gone_names.len() as u64 {
        names.push_str(", …");
    }
    let (originals, them) = match foreseen.gone {
        1 => ("original", "it"),
        _ => ("originals", "them"),
    };
    format!(
        "no device has the {originals} of {} any more ({names}), and undo does not restore {them}. If you still \
        have the files, import {them} again first.",
        counted(foreseen.gone, "photo", "photos"),
    )
}

fn describe(done: &UndoDone) -> String {
    let what = match (&done.what, &done.change) {
        (UndoneWhat::Added, _) if done.undone == 0 => "an import".to_owned(),
        (UndoneWhat::Added, _) => "an import; its photos are now in the trash".to_owned(),
        (UndoneWhat::Label, _) => relabelled(done.label.as_ref()),
        _ if done.reread => "better details from the files".to_owned(),
        (_, Some(change)) => changed(change).join(", "),
        (_, None) => "a change".to_owned(),
    };
    let mut text = match done.undone {
        0 if done.what == UndoneWhat::Label && done.skipped == 0 => {
            format!("Undone: {}", safe(&what))
        }
        0 => format!("Nothing was left to undo in this change: {}", safe(&what)),
        undone => format!(
            "Undone on {}: {}",
            counted(undone, "photo", "photos"),
            safe(&what)
        ),
    };
    if let Some(at) = &done.at {
        text.push_str(&format!(", from {at}"));
    }
    if done.skipped > 0 {
        let skipped = counted(done.skipped, "photo", "photos");
        let what = match done.what {
            UndoneWhat::Added => "changed or came from elsewhere",
            _ => "changed",
        };
        text.push_str(&format!(
            "; {skipped} {what} since then and stay as they are"
        ));
    }
    if done.state == State::Pending {
        text.extend(["; ", PASSED_ON]);
    }
    text.push_str(".\n");
    text
}
