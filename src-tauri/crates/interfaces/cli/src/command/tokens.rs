//! `kinfolio tokens`: lists the household's named tokens, adds or revokes one, and renews the admin token.

use clap::{Args, Subcommand};
use kinfolio_api_types::State;
use kinfolio_api_types::access::{
    AdminToken, NewToken, ScopeBody, TOKEN_LIFETIME, TokenBody, TokenCreated, Tokens,
};
use kinfolio_api_types::labels::Defined;
use kinfolio_library::catalog::Span;
use kinfolio_library::catalog::settings::ParseSpanError;

use crate::api::{Api, encoded};
use crate::failure::Result;
use crate::output::{Output, print_error, push_line, safe};

const PATH: &str = "/api/v1/tokens";

#[derive(Debug, Args)]
pub(crate) struct TokensArgs {
    #[command(subcommand)]
    command: Option<TokensCommand>,
}

#[derive(Debug, Subcommand)]
enum TokensCommand {
    /// Create a token and print it; it is not shown again
    Add {
        /// What uses it
        #[arg(value_name = "NAME")]
        name: String,
        /// What it allows; each scope includes the ones before it
        #[arg(long, value_name = "metrics|read|add|edit|admin")]
        scope: ScopeBody,
        /// How long it works, such as 365d or 12h, or never
        #[arg(long, value_name = "TIME", default_value = TOKEN_LIFETIME, value_parser = lifetime)]
        expires: Lifetime,
    },
    /// Revoke a token on all devices
    Revoke {
        /// Its name
        #[arg(value_name = "NAME")]
        name: String,
        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
    },
    /// Replace this device's api-token and print the new one; signs out all browsers
    RenewAdmin {
        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
    },
}

/// How long a token works. `None` is for ever.
#[derive(Clone, Copy, Debug)]
struct Lifetime(Option<Span>);

fn lifetime(text: &str) -> Result<Lifetime, ParseSpanError> {
    let span = (text != "never").then(|| text.parse());
    span.transpose().map(Lifetime)
}

pub(crate) async fn run(api: &Api, args: &TokensArgs, output: &Output) -> Result<()> {
    match &args.command {
        None => output.print(&api.get(PATH).await?, describe),
        Some(TokensCommand::Add {
            name,
            scope,
            expires,
        }) => {
            let body = NewToken {
                name: name.clone(),
                scope: *scope,
                expires: expires.0.map(|span| span.to_string()),
            };
            let created: TokenCreated = api.post(PATH, &body).await?;
            if created.details.state == State::Pending {
                print_error(
                    "Only this PC accepts the token until a majority of the devices has recorded it.",
                );
            }
            output.print(&created, |created| format!("{}\n", created.token))
        }
        Some(TokensCommand::Revoke { name, yes }) => {
            if output.asks(*yes) {
                let question = format!("Revoke the token {:?} for good?", safe(name));
                output.agreed(&question).await?;
            }
            let done: Defined = api.delete(&format!("{PATH}/{}", encoded(name))).await?;
            super::older_devices::warn_of_access(api).await;
            output.print(&done, |done| match done.state {
                State::Committed => "Revoked.\n".to_owned(),
                State::Pending => {
                    "Revoked on this PC. The others accept it until a majority of the devices has recorded that.\n"
                        .to_owned()
                }
            })
        }
        Some(TokensCommand::RenewAdmin { yes }) => {
            if output.asks(*yes) {
                let question = "Replace the admin token, and sign out all browsers?";
                output.agreed(question).await?;
            }
            let renewed: AdminToken = api.post("/api/v1/admin-token", &()).await?;
            output.print(&renewed, |renewed| format!("{}\n", renewed.token))
        }
    }
}

fn describe(all: &Tokens) -> String {
    if all.tokens.is_empty() {
        return "There are no named tokens. Create one with `kinfolio tokens add NAME --scope read`.\n".to_owned();
    }
    let width = all
        .tokens
        .iter()
        .map(|token| token.name.chars().count())
        .max()
        .unwrap_or(0);
    let mut text = String::new();
    for token in &all.tokens {
        push_line!(
            text,
            "{:width$}  {:7}  {}",
            safe(&token.name),
            token.scope,
            notes(token)
        );
    }
    text
}

fn notes(token: &TokenBody) -> String {
    let day = |moment: &String| moment.split('T').next().unwrap_or_default().to_owned();
    let expiry = match token.expires_at.as_ref().map(day) {
        None => "never expires".to_owned(),
        Some(day) if token.expired => format!("expired {day}"),
        Some(day) => format!("expires {day}"),
    };
    let used = token.last_used_at.as_ref().map(day);
    let used = used.map_or_else(
        || "never used here".to_owned(),
        |day| format!("last used here {day}"),
    );
    match token.state {
        State::Committed => format!("{expiry}, {used}"),
        State::Pending => format!("{expiry}, {used}, only this PC accepts it so far"),
    }
}
