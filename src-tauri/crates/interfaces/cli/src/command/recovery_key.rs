//! `kinfolio recovery-key`: prints the household's recovery key, which needs no node, or replaces it.

use std::io::Write;
use std::path::Path;
use std::process::ExitCode;

use clap::Args;
use hyper::Method;
use kinfolio_api_types::State;
use kinfolio_api_types::household::{HouseholdChanged, RecoveryKeyBody};
use kinfolio_api_types::theft::SavedKey;
use kinfolio_environment::{stderr, stdout};
use kinfolio_library::restore::recovery_key;
use serde::Serialize;

use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::{Output, print_error};

const KEY: &str = "/api/v1/household/recovery-key";

#[derive(Debug, Args)]
pub(crate) struct RecoveryKeyArgs {
    /// Print a new key, and use it once you have saved it. The old one then opens only what was stored before
    #[arg(long)]
    replace: bool,
    /// Use the new key without asking whether it is saved
    #[arg(long, requires = "replace")]
    yes: bool,
}

#[derive(Serialize)]
struct KeyBody {
    recovery_key: String,
}

/// A new recovery key.
#[derive(Serialize)]
pub(super) struct NewKey {
    recovery_key: String,
    /// `None` if nobody has said that it is saved.
    state: Option<State>,
}

impl NewKey {
    pub(super) fn describe(&self) -> &'static str {
        match self.state {
            Some(State::Committed) => {
                "The recovery key is replaced. The new one alone restores every backup."
            }
            Some(State::Pending) => {
                "The new recovery key is used as soon as a majority of the devices can be reached."
            }
            None => {
                "The recovery key is NOT replaced. Save the new one, then run: kinfolio recovery-key --replace --yes"
            }
        }
    }
}

pub(crate) async fn run(root: &Path, args: &RecoveryKeyArgs, output: &Output) -> Result<ExitCode> {
    if args.replace {
        let api = Api::open_and_meet(root).await?;
        let new = replace(&api, args.yes, output).await;
        api.close().await;
        let new = new?;
        output.print(&new, |_| String::new())?;
        print_error(new.describe());
        return Ok(new.state.map_or(ExitCode::FAILURE, |_| ExitCode::SUCCESS));
    }
    let key = recovery_key(root)?;
    let body = KeyBody {
        recovery_key: key.to_text(),
    };
    output.print(&body, |body| format!("{}\n", body.recovery_key))?;
    if !output.is_json() {
        print_error(
            "With this key and the household's bucket you can restore everything if all devices are lost (kinfolio \
            restore). Anyone who has both can read everything. Write the key down, and keep it outside your home \
            and away from the bucket.",
        );
    }
    Ok(ExitCode::SUCCESS)
}

/// Prints the next key, and makes it the household's once it is saved. A key that cannot be printed is not used.
pub(super) async fn replace(api: &Api, yes: bool, output: &Output) -> Result<NewKey> {
    let RecoveryKeyBody { recovery_key, .. } = api.get(&format!("{KEY}/next")).await?;
    print_error(
        "This is the new recovery key. Write it down, and keep it outside your home and away from the backup:",
    );
    let printed = if output.is_json() {
        writeln!(stderr(), "{recovery_key}")
    } else {
        writeln!(stdout(), "{recovery_key}").and_then(|()| stdout().flush())
    };
    printed.map_err(Failure::Print)?;
    let saved = SavedKey { recovery_key };
    let mut state = None;
    if yes || output.asks(yes) && output.agreed("Have you saved it?").await.is_ok() {
        let changed: HouseholdChanged = api.send(Method::PUT, KEY, &saved).await?;
        state = Some(changed.state);
    }
    Ok(NewKey {
        recovery_key: saved.recovery_key,
        state,
    })
}
