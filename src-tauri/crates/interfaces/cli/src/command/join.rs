//! `kinfolio join`: makes this empty folder a new device of a household.

use std::io::{self, Read};
use std::path::Path;
use std::process::ExitCode;

use kinfolio_api_types::household::JoinedBody;
use kinfolio_environment::stdin;
use kinfolio_library::founding::Joining;
use kinfolio_library::node::{Invitation, Joined};
use kinfolio_library::{Code, LibraryError, device_name};

use crate::failure::{Failure, Result};
use crate::output::{Output, print_error, safe};
use clap::Args;

#[derive(Debug, Args)]
pub(crate) struct JoinArgs {
    /// The invitation from `kinfolio invite` or the app; `-` reads it from stdin, where other accounts cannot see it
    #[arg(value_name = "INVITATION")]
    pub(crate) invitation: String,
    /// Name of this device [default: the machine's name]
    #[arg(long, value_name = "NAME")]
    pub(crate) device: Option<String>,
}

/// Number of names to try if the machine's name is taken.
const NAMES_MAX: usize = 64;

/// Several times the length of the longest invitation.
const INVITATION_BYTES_MAX: u64 = 8192;

pub(crate) async fn run(root: &Path, args: &JoinArgs, output: &Output) -> Result<ExitCode> {
    let text = match args.invitation.as_str() {
        "-" => read_stdin().map_err(|source| Failure::InvitationUnread {
            from: "stdin".to_owned(),
            source,
        })?,
        text => text.to_owned(),
    };
    let invitation: Invitation = text.parse().map_err(LibraryError::from)?;
    let (joined, device) = join_as(root, &invitation, args.device.as_deref()).await?;
    output.print(&JoinedBody::new(joined, &device), |joined| {
        format!(
            "{:?} is now a device of the household {:?}, invited by {:?}.\n{}It becomes {} {} once it runs and has \
            caught up: kinfolio serve\n",
            safe(&joined.device),
            safe(&joined.household),
            safe(&joined.inviter),
            to_compare(joined),
            if joined.role == "observer" { "an" } else { "a" },
            joined.role,
        )
    })?;
    Ok(ExitCode::SUCCESS)
}

/// Reads one line at a terminal, otherwise all lines.
fn read_stdin() -> io::Result<String> {
    if !stdin().is_terminal() {
        return read_invitation(stdin());
    }
    print_error("Paste the invitation, then press Enter:");
    let mut line = String::new();
    stdin().read_line(&mut line).map(|_| line)
}

/// Reads the text of an invitation, and stops early if the source is something much larger.
pub(super) fn read_invitation(source: impl Read) -> io::Result<String> {
    let mut bytes = Vec::new();
    source.take(INVITATION_BYTES_MAX).read_to_end(&mut bytes)?;
    Ok(kinfolio_common::text::decode(&bytes)
        .unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned()))
}

/// Joins as `device`, or under the machine's name. Also returns the name that the device got.
pub(super) async fn join_as(
    root: &Path,
    invitation: &Invitation,
    device: Option<&str>,
) -> Result<(Joined, String), LibraryError> {
    match device {
        Some(device) => Ok((join(root, invitation, device).await?, device.to_owned())),
        None => named_after_machine(root, invitation).await,
    }
}

/// The check words, if they have not been compared yet.
fn to_compare(joined: &JoinedBody) -> String {
    if joined.compared {
        String::new()
    } else {
        format!(
            "Check words: {} (the other device shows the same: kinfolio devices)\n",
            joined.check_words
        )
    }
}

/// Joins, and shows the check words while it waits to be admitted.
async fn join(root: &Path, invitation: &Invitation, name: &str) -> Result<Joined, LibraryError> {
    let joining = Joining::begin(root, invitation, name)?;
    let newcomer = joining.newcomer();
    if newcomer.is_confirmed() {
        print_error(&format!(
            "Check words: {}\nWaiting for confirmation on the device that sent the invitation: it shows the same \
            words.",
            newcomer.check_words()
        ));
    }
    let joined = joining.finish(std::future::pending()).await?;
    // Nobody stops it but a signal, which ends the program.
    joined.ok_or(LibraryError::Closing)
}

/// Only a signal stops this, and a signal ends the program.
async fn named_after_machine(
    root: &Path,
    invitation: &Invitation,
) -> Result<(Joined, String), LibraryError> {
    let mut name = device_name();
    let mut n = 1;
    loop {
        match join(root, invitation, &name).await {
            Ok(joined) => return Ok((joined, name)),
            Err(error) if error.code() == Code::Conflict("name_taken") && n < NAMES_MAX => {
                n += 1;
                name = format!("{} {n}", device_name());
            }
            Err(error) => return Err(error),
        }
    }
}
