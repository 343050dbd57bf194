//! `kinfolio webhooks`: lists the household's webhooks, and adds or removes one.

use clap::{Args, Subcommand};
use kinfolio_api_types::access::{NewWebhook, WebhookCreated, Webhooks};
use serde_json::json;

use crate::api::{Api, encoded};
use crate::failure::Result;
use crate::output::{Output, push_line, safe};

const PATH: &str = "/api/v1/webhooks";

#[derive(Debug, Args)]
pub(crate) struct WebhooksArgs {
    #[command(subcommand)]
    command: Option<WebhooksCommand>,
}

#[derive(Debug, Subcommand)]
enum WebhooksCommand {
    /// Let this device call an address when photos change, and print the key of the signatures
    Add {
        /// Its name: letters, digits, - and _
        #[arg(value_name = "NAME")]
        name: String,
        /// The address
        #[arg(value_name = "URL")]
        url: String,
    },
    /// Remove a webhook
    Remove {
        /// Its name
        #[arg(value_name = "NAME")]
        name: String,
    },
}

pub(crate) async fn run(api: &Api, args: &WebhooksArgs, output: &Output) -> Result<()> {
    match &args.command {
        None => output.print(&api.get(PATH).await?, describe),
        Some(WebhooksCommand::Add { name, url }) => {
            let name = name.clone();
            let url = url.clone();
            let created: WebhookCreated = api.post(PATH, &NewWebhook { name, url }).await?;
            output.print(&created, |created| format!("{}\n", created.secret))
        }
        Some(WebhooksCommand::Remove { name }) => {
            api.delete::<()>(&format!("{PATH}/{}", encoded(name)))
                .await?;
            output.print(&json!({ "removed": name }), |_| "Removed.\n".to_owned())
        }
    }
}

fn describe(all: &Webhooks) -> String {
    if all.webhooks.is_empty() {
        return "There are no webhooks. Add one with `kinfolio webhooks add NAME URL`.\n"
            .to_owned();
    }
    let mut text = String::new();
    for webhook in &all.webhooks {
        let trouble = webhook
            .trouble
            .as_ref()
            .map(|trouble| format!("  fails: {trouble}"));
        let line = format!(
            "{}  {}{}",
            webhook.name,
            webhook.origin,
            trouble.unwrap_or_default()
        );
        push_line!(text, "{}", safe(&line));
    }
    text
}
