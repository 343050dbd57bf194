//! The first start of an unattended server: it founds a household in its empty folder, or joins one.

use std::fs::File;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use clap::builder::BoolishValueParser;
use kinfolio_library::layout::Layout;
use kinfolio_library::node::{Invitation, JoinError, JoinRefused, NodeError};
use kinfolio_library::{Founding, LibraryError, device_name, founding};

use crate::command::join::{join_as, read_invitation};
use crate::failure::{Failure, Result};
use crate::output::{print_error, safe};

/// Time between two attempts to read the invitation and to join with it.
const RETRY_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Debug, Args)]
#[command(next_help_heading = "If the folder has no library yet")]
pub(super) struct SetupArgs {
    /// Create a household with this name
    #[arg(long, value_name = "HOUSEHOLD", env = "KINFOLIO_FOUND")]
    found: Option<String>,
    /// Let only the device with this name create it. For servers that all start with the same options
    #[arg(long, value_name = "NAME", env = "KINFOLIO_FOUNDER")]
    founder: Option<String>,
    /// Join with the invitation in this file. Waits for the file, unless this device creates the household
    #[arg(long, value_name = "FILE", env = "KINFOLIO_JOIN_FILE")]
    join_file: Option<PathBuf>,
    /// Offer a page on which you create, join or restore a household, and print the access code for it
    #[arg(long, env = "KINFOLIO_WELCOME", value_parser = BoolishValueParser::new(), conflicts_with_all = ["found", "join_file"])]
    pub(super) welcome: bool,
    /// Name of this device [default: the machine's name]
    #[arg(long, value_name = "NAME", env = "KINFOLIO_DEVICE")]
    device: Option<String>,
}

impl SetupArgs {
    /// The household that this device may create, if any.
    fn founding(&self) -> Option<Founding> {
        let household = self.found.clone()?;
        let device = self.device.clone().unwrap_or_else(device_name);
        let is_founder = self.founder.as_ref().is_none_or(|name| *name == device);
        is_founder.then_some(Founding { household, device })
    }

    /// Whether this device may create a library.
    pub(super) fn makes_library(&self) -> bool {
        self.join_file.is_some() || self.founding().is_some()
    }
}

/// Makes `root` a library, unless it is one. An invitation comes first, so that a founder that has lost its folder can
/// return to its household.
pub(super) async fn ensure_library(root: &Path, args: &SetupArgs) -> Result<()> {
    match Layout::new(root).expect_library() {
        Err(LibraryError::NotALibrary { .. }) if args.makes_library() => {}
        other => return Ok(other?),
    }
    match (&args.join_file, args.founding()) {
        (Some(path), None) => join(root, path, args).await,
        (Some(path), Some(_)) if invitation_in(path)?.is_some() => join(root, path, args).await,
        (_, Some(names)) => found(root, &names),
        (None, None) => Ok(()),
    }
}

fn found(root: &Path, names: &Founding) -> Result<()> {
    founding::found(root, names)?;
    print_error(&safe(&format!(
        "The household {:?} is created in {}; this device is {:?}.",
        names.household,
        root.display(),
        names.device
    )));
    Ok(())
}

/// Tries until the household admits or refuses this device. The file may appear or change in the meantime.
async fn join(root: &Path, path: &Path, args: &SetupArgs) -> Result<()> {
    let mut last_reason = String::new();
    loop {
        let reason = match invitation_in(path)? {
            None => format!(
                "there is no invitation in {}: run `kinfolio invite` on a device of the household, and put its \
                output into that file",
                path.display()
            ),
            Some(invitation) => match join_as(root, &invitation, args.device.as_deref()).await {
                Ok((joined, device)) => {
                    print_error(&safe(&format!(
                        "{device:?} is now a device of the household {:?}, invited by {:?}. Check words: {}",
                        joined.household, joined.inviter, joined.check_words
                    )));
                    return Ok(());
                }
                Err(error) if is_temporary(&error) => error.to_string(),
                Err(error) => return Err(cannot_join(path, error)),
            },
        };
        if reason != last_reason {
            print_error(&format!("waiting to join: {}", safe(&reason)));
            last_reason = reason;
        }
        tokio::time::sleep(RETRY_INTERVAL).await;
    }
}

/// `None` if the file is missing or empty.
fn invitation_in(path: &Path) -> Result<Option<Invitation>> {
    match File::open(path).and_then(read_invitation) {
        Ok(text) if text.trim().is_empty() => Ok(None),
        Ok(text) => match text.parse::<Invitation>() {
            Ok(invitation) => Ok(Some(invitation)),
            Err(error) => Err(cannot_join(path, error.into())),
        },
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(source) => Err(Failure::InvitationUnread {
            from: path.display().to_string(),
            source,
        }),
    }
}

fn cannot_join(path: &Path, source: LibraryError) -> Failure {
    let path = path.to_path_buf();
    let source = Box::new(source);
    Failure::CannotJoin { path, source }
}

/// Whether the same invitation may work later.
fn is_temporary(error: &LibraryError) -> bool {
    matches!(
        error,
        LibraryError::Node(NodeError::Join(
            JoinError::Unreachable(_)
                | JoinError::Broken(_)
                | JoinError::Refused(JoinRefused::NotNow(_))
        ))
    )
}
