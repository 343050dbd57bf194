//! `kinfolio invite`: prints an invitation as one line, and at a terminal also as a QR code.

use clap::Args;
use kinfolio_api_types::household::{
    InvitationBody, InvitationListed, InvitationMade, InvitationState, LetIn,
};
use kinfolio_environment::stdout;
use kinfolio_library::LibraryError;
use kinfolio_library::node::{Invitation, InvitationId};
use qrcode::render::unicode::Dense1x2;
use qrcode::{EcLevel, QrCode};
use serde::Serialize;

use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::{Output, counted, print_error, safe};

#[derive(Debug, Args)]
pub(crate) struct InviteArgs {
    /// How long the invitation is valid, in minutes
    #[arg(long, value_name = "N", default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=10_080))]
    pub(crate) for_minutes: u32,
    /// Let the device read and write without a vote
    #[arg(long)]
    pub(crate) observer: bool,
    /// Admit the device only after you have compared the check words that both devices show
    #[arg(long)]
    pub(crate) confirm: bool,
    /// Admit the waiting device that shows these check words
    #[arg(long, value_name = "CHECK-WORDS", conflicts_with_all = ["for_minutes", "observer", "confirm", "withdraw"])]
    pub(crate) let_in: Option<String>,
    /// Withdraw an unused invitation: give the invitation, or its id from `kinfolio devices`. A device that waits to
    /// be admitted is refused
    #[arg(long, value_name = "INVITATION", conflicts_with_all = ["for_minutes", "observer", "confirm"])]
    pub(crate) withdraw: Option<String>,
}

pub(crate) async fn run(api: &Api, args: &InviteArgs, output: &Output) -> Result<()> {
    if let Some(text) = &args.withdraw {
        return withdraw(api, text, output).await;
    }
    if let Some(words) = &args.let_in {
        return let_in(api, words, output).await;
    }
    let body = InvitationBody {
        for_minutes: Some(args.for_minutes),
        observer: args.observer,
        confirm: args.confirm,
        nearby: false,
    };
    let made: InvitationMade = api.post("/api/v1/invitations", &body).await?;
    output.print(&made, |made| format!("{}\n", made.invitation))?;
    if !output.is_json() && stdout().is_terminal() {
        show(&made, args);
    }
    if made.no_network {
        print_error(
            "kinfolio: other PCs cannot use this invitation, because this one is not in a network or listens only on \
             loopback: connect it, and invite again",
        );
    }
    Ok(())
}

/// What `kinfolio invite --let-in --json` prints.
#[derive(Serialize)]
struct Admitted {
    name: String,
    check_words: String,
}

/// Admits the waiting device that shows these check words.
async fn let_in(api: &Api, words: &str, output: &Output) -> Result<()> {
    let check_words = words.split_whitespace().collect::<Vec<_>>().join("-");
    let name = let_in_by(api, &check_words).await?;
    output.print(&Admitted { name, check_words }, |done| {
        format!("{:?} is admitted.\n", safe(&done.name))
    })
}

async fn let_in_by(api: &Api, check_words: &str) -> Result<String> {
    let given: Vec<InvitationListed> = api.get("/api/v1/invitations").await?;
    let mut asking = given
        .into_iter()
        .filter(|one| one.state == InvitationState::Asking);
    let one = asking.find(|one| one.check_words.as_deref() == Some(check_words));
    let one = one.ok_or_else(|| Failure::WhichDevice(format!(
        "no waiting device shows the check words {check_words:?}: compare them again, then run `kinfolio devices`; \
        if they differ, withdraw the invitation"
    )))?;
    let body = LetIn {
        check_words: check_words.to_owned(),
    };
    let () = api
        .post(&format!("/api/v1/invitations/{}/let-in", one.id), &body)
        .await?;
    Ok(one.name.unwrap_or_default())
}

/// What `kinfolio invite --withdraw --json` prints.
#[derive(Serialize)]
struct Withdrawn {
    id: String,
}

/// Withdraws the invitation given by its text or id.
async fn withdraw(api: &Api, text: &str, output: &Output) -> Result<()> {
    let id = match text.parse::<InvitationId>() {
        Ok(id) => id,
        Err(_) => text.parse::<Invitation>().map_err(LibraryError::from)?.id(),
    };
    let id = id.to_string();
    api.delete::<()>(&format!("/api/v1/invitations/{id}"))
        .await?;
    output.print(&Withdrawn { id }, |_| {
        "The invitation is withdrawn: no device can join with it.\n".to_owned()
    })
}

/// Prints extra help at a terminal. Programs read only the invitation line.
fn show(made: &InvitationMade, args: &InviteArgs) {
    let text = made.invitation.to_ascii_uppercase();
    if let Ok(code) = QrCode::with_error_correction_level(text, EcLevel::L) {
        print_error(&code.render::<Dense1x2>().build());
    }
    let then = if args.confirm {
        "It waits and shows check words. To admit it: kinfolio invite --let-in CHECK-WORDS"
    } else {
        "Then compare its check words with those that `kinfolio devices` shows here."
    };
    print_error(&format!(
        "Valid for one device, for {}. On that device, run: kinfolio join INVITATION\n{then}",
        counted(args.for_minutes.into(), "minute", "minutes")
    ));
}
