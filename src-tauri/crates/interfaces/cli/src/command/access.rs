//! `kinfolio password`, `sign-in-code` and `sign-out`: how people sign in to the web UI.

use std::io::{BufRead, Read};
use std::path::Path;
use std::process::ExitCode;

use clap::{Args, Subcommand};
use hyper::Method;
use kinfolio_api_types::access::{NewPassword, NewSignInCode, SignInCode};
use kinfolio_environment::stdin;
use qrcode::QrCode;
use qrcode::render::unicode::Dense1x2;
use serde_json::{Value, json};

use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::Output;

const PASSWORD: &str = "/api/v1/household/password";

/// More than any password has.
const LINE_BYTES_MAX: u64 = 4096;

#[derive(Debug, Subcommand)]
pub(crate) enum PasswordCommand {
    /// Ask for a new password, or read it from stdin
    Set,
    /// Remove it; browsers that signed in with it are signed out
    Remove {
        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
    },
}

#[derive(Debug, Args)]
pub(crate) struct SignOutArgs {
    /// Do not ask for confirmation
    #[arg(long)]
    yes: bool,
}

#[derive(Debug, Args)]
pub(crate) struct SignInCodeArgs {
    /// The address at which the browser reaches this device, such as https://192.168.1.5:8787
    #[arg(value_name = "URL")]
    address: String,
}

pub(crate) async fn password(
    root: &Path,
    command: &PasswordCommand,
    output: &Output,
) -> Result<ExitCode> {
    let new = match command {
        PasswordCommand::Set => Some(NewPassword {
            password: read_password()?,
        }),
        PasswordCommand::Remove { .. } => None,
    };
    let is_agreed = matches!(command, PasswordCommand::Remove { yes: true });
    let api = Api::open(root).await?;
    let done = match &new {
        Some(new) => api.send::<_, ()>(Method::PUT, PASSWORD, new).await,
        None => remove_password(&api, is_agreed, output).await,
    };
    api.close().await;
    done?;
    output.print(&json!({ "has_password": new.is_some() }), |_| {
        "Done.\n".to_owned()
    })?;
    Ok(ExitCode::SUCCESS)
}

/// Without a password nothing is opened that one has protected, so there is no question then.
async fn remove_password(api: &Api, is_agreed: bool, output: &Output) -> Result<()> {
    let session: Value = api.get("/api/v1/session").await?;
    if session["has_password"] == true {
        let question =
            "Remove the password? Anybody at one of your PCs can then open the hidden photos.";
        output.confirm(question, is_agreed).await?;
    }
    api.delete(PASSWORD).await
}

/// It is no argument, because other accounts can see those.
fn read_password() -> Result<String> {
    let unread =
        |error| Failure::NoPassword(format!("cannot read the password ({error}): try again"));
    if !stdin().is_terminal() {
        let mut line = String::new();
        std::io::BufReader::new(stdin())
            .take(LINE_BYTES_MAX)
            .read_line(&mut line)
            .map_err(unread)?;
        return Ok(line.trim_end_matches(['\r', '\n']).to_owned());
    }
    let password = rpassword::prompt_password("New password: ").map_err(unread)?;
    if rpassword::prompt_password("Once more: ").map_err(unread)? == password {
        Ok(password)
    } else {
        Err(Failure::NoPassword(
            "the two passwords differ: try again".to_owned(),
        ))
    }
}

pub(crate) async fn sign_in_code(api: &Api, args: &SignInCodeArgs, output: &Output) -> Result<()> {
    let body = NewSignInCode {
        address: Some(args.address.clone()),
    };
    if !api.is_running_node() {
        return Err(Failure::NotServing);
    }
    let made: SignInCode = api.post("/api/v1/session/codes", &body).await?;
    output.print(&made, |made| {
        if made.only_this_machine {
            let advice = "Open the address within five minutes. It works only on this machine: connect a phone with \
                `kinfolio phones add NAME --family`.";
            return format!("{}\n{advice}\n", made.url);
        }
        let picture = QrCode::new(&made.url).map(|code| code.render::<Dense1x2>().build());
        let advice =
            "Scan the code or open the address. It signs in one browser within five minutes.";
        format!("{}\n{}\n{advice}\n", picture.unwrap_or_default(), made.url)
    })
}

pub(crate) async fn sign_out(api: &Api, args: &SignOutArgs, output: &Output) -> Result<()> {
    if output.asks(args.yes) {
        output.agreed("Sign out all browsers?").await?;
    }
    api.delete::<()>("/api/v1/sessions").await?;
    output.print(&json!({ "signed_out": true }), |_| {
        "All browsers are signed out.\n".to_owned()
    })
}
