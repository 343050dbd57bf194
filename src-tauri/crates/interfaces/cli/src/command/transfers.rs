//! `kinfolio transfers`: shows, pauses or limits the copying of photos.

use clap::{Args, ValueEnum};
use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_api_types::power::{ContinueAnyway, PowerBody};
use kinfolio_api_types::transfers::{TransfersBody, TransfersChange};

use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::{Output, grouped, push_line, safe};

const BYTES_PER_MEGABIT: f64 = 125_000.0;

#[derive(Debug, Args)]
pub(crate) struct TransfersArgs {
    /// Stop copying between devices and to a cloud. Changes, and photos that people open, still travel
    #[arg(long)]
    pause: bool,
    /// Continue after a pause
    #[arg(long, conflicts_with = "pause")]
    resume: bool,
    /// Let the work run that waits because of the battery, or because of a metered network; needs a running node
    #[arg(long, value_name = "DESPITE", conflicts_with_all = ["pause", "resume", "upload_limit"])]
    continue_anyway: Option<Despite>,
    /// Limit all uploads together, in Mbit/s, or `none`
    #[arg(long, value_name = "MBIT", value_parser = limit)]
    upload_limit: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Despite {
    Battery,
    Metered,
}

fn limit(text: &str) -> std::result::Result<u64, &'static str> {
    match text.parse::<f64>() {
        Ok(megabits) if (0.1..=1e6).contains(&megabits) => {
            Ok((megabits * BYTES_PER_MEGABIT) as u64)
        }
        _ if text == "none" => Ok(0),
        _ => Err("give a number of Mbit/s from 0.1 to 1000000, or none"),
    }
}

pub(crate) async fn run(api: &Api, args: &TransfersArgs, output: &Output) -> Result<()> {
    if let Some(despite) = args.continue_anyway {
        return continue_anyway(api, despite, output).await;
    }
    let paused = (args.pause || args.resume).then_some(args.pause);
    let transfers = match (paused, args.upload_limit) {
        (None, None) => api.get::<LedgerStatus>("/api/v1/ledger").await?.transfers,
        (paused, upload_limit) => {
            api.patch(
                "/api/v1/transfers",
                &TransfersChange {
                    paused,
                    upload_limit,
                },
            )
            .await?
        }
    };
    output.print(&transfers, |transfers| match describe(transfers) {
        text if text.is_empty() => {
            "Nothing is being copied, and there is no pause or limit.\n".to_owned()
        }
        text => text,
    })
}

async fn continue_anyway(api: &Api, despite: Despite, output: &Output) -> Result<()> {
    if !api.is_running_node() {
        return Err(Failure::NothingWaits);
    }
    let body = ContinueAnyway {
        on_battery: despite == Despite::Battery,
        metered: despite == Despite::Metered,
    };
    let power: PowerBody = api.post("/api/v1/power/continue", &body).await?;
    output.print(&power, |power| {
        let text = match despite {
            Despite::Battery if power.on_battery => "The work goes on although this computer runs on its battery.\n",
            Despite::Battery => "This computer is plugged in, so nothing waits for power.\n",
            Despite::Metered if power.metered => "Uploads and downloads go on, until this computer sleeps or leaves the metered network.\n",
            Despite::Metered => "This network is not metered, so nothing waits for another one.\n",
        };
        text.to_owned()
    })
}

/// The lines about transfers, if there is anything to say.
pub(super) fn describe(transfers: &TransfersBody) -> String {
    let megabits = |bytes: u64| format!("{:.1} Mbit/s", bytes as f64 / BYTES_PER_MEGABIT);
    let mut text = String::new();
    if transfers.paused {
        text.push_str("paused     no photos are copied between devices or to a cloud: kinfolio transfers --resume\n");
    }
    if transfers.upload_limit > 0 {
        push_line!(
            text,
            "limit      {} for uploads",
            megabits(transfers.upload_limit)
        );
    }
    for (way, flow) in [
        ("sending", &transfers.sending),
        ("receiving", &transfers.receiving),
    ] {
        let Some(flow) = flow else { continue };
        let pace = match flow.seconds_left {
            Some(seconds) => format!(
                "about {} min at {}",
                grouped(seconds.div_ceil(60)),
                megabits(flow.bytes_per_second)
            ),
            None => "waiting".to_owned(),
        };
        push_line!(
            text,
            "{way:11}{} MB left, {pace}",
            grouped(flow.bytes_left.div_ceil(1_000_000))
        );
    }
    text
}

/// The lines about what waits because of the battery or the network, if anything does.
pub(super) fn describe_power(power: &PowerBody) -> String {
    const CONTINUE: &str = "kinfolio transfers --continue-anyway";
    let mut text = String::new();
    if power.waits_for_power {
        push_line!(
            text,
            "battery    recognition, converting videos and the scrub wait for power: {CONTINUE} battery"
        );
    }
    if power.waits_for_network {
        push_line!(
            text,
            "metered    uploads to a cloud and downloads of models wait: {CONTINUE} metered"
        );
    }
    if let Some(reason) = &power.awake_refused {
        push_line!(
            text,
            "sleep      the system refuses to stay awake, so copying pauses if it sleeps: {}",
            safe(reason)
        );
    }
    text
}
