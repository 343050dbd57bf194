//! `kinfolio devices`: lists the household's devices. `remove` removes one permanently, `recover` continues without a
//! lost majority, and `follow` follows a device that was recovered.

mod remove;

use std::path::Path;
use std::process::ExitCode;

use kinfolio_api_types::household::{
    DeviceChange, HouseholdChanged, InvitationListed, InvitationState, RecoverBody, RecoveredBody,
};
use kinfolio_api_types::ledger::{LedgerStatus, MemberBody};
use kinfolio_api_types::safety::LateChangesAnswer;
use serde::Serialize;

use super::status::remarks;
use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::{Output, grouped, print_error, push_line, safe};
use clap::{Args, Subcommand};

#[derive(Debug, Args)]
pub(crate) struct DevicesArgs {
    #[command(subcommand)]
    pub(crate) command: Option<DevicesCommand>,
}

#[derive(Debug, Subcommand)]
pub(crate) enum DevicesCommand {
    /// Tell this device where to find another one
    Address(AddressArgs),
    /// Remove a device permanently
    Remove(RemoveArgs),
    /// Continue with this device when most of the others are permanently lost
    Recover {
        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
    },
    /// Follow a device that was recovered, if this one still follows the old ledger
    Follow(DeviceArgs),
    /// Take the photos and changes that a removed device has left in the backup since
    Accept(DeviceArgs),
    /// Stop asking about those
    Dismiss(DeviceArgs),
}

#[derive(Debug, Args)]
pub(crate) struct RemoveArgs {
    #[command(flatten)]
    pub(crate) device: DeviceArgs,
    /// The device is gone for good: continue without it, even if no majority is left
    #[arg(long)]
    pub(crate) gone: bool,
    /// The device is in other hands: as --gone, and replace the recovery key and the other secrets that it knows
    #[arg(long)]
    pub(crate) stolen: bool,
    /// Do not ask for confirmation
    #[arg(long)]
    pub(crate) yes: bool,
}

#[derive(Debug, Args)]
pub(crate) struct DeviceArgs {
    /// The device's name or id, or at least the first eight digits of the id, as `kinfolio devices` prints it
    #[arg(value_name = "ID")]
    pub(crate) id: String,
}

#[derive(Debug, Args)]
pub(crate) struct AddressArgs {
    #[command(flatten)]
    device: DeviceArgs,
    /// Its IP address or DNS name, with a port unless that is 8788, or `none`. `kinfolio status` there prints it
    address: String,
}

/// What `kinfolio devices --json` prints.
#[derive(Serialize)]
struct Listed {
    household: String,
    devices: Vec<MemberBody>,
    invitations: Vec<InvitationListed>,
    /// This device's id, which the text output marks.
    device: String,
}

pub(crate) async fn run(root: &Path, args: &DevicesArgs, output: &Output) -> Result<ExitCode> {
    if let Some(DevicesCommand::Remove(args)) = &args.command
        && remove::is_stolen(args, output).await
    {
        let api = Api::open_and_meet(root).await?;
        let done = remove::stolen(&api, args, output).await;
        api.close().await;
        return done;
    }
    let api = match &args.command {
        // Recovery has to ask every device that can be reached.
        Some(
            DevicesCommand::Recover { .. } | DevicesCommand::Remove(RemoveArgs { gone: true, .. }),
        ) => Api::open_and_meet(root).await?,
        _ => Api::open(root).await?,
    };
    let done = match &args.command {
        None => list(&api, output).await,
        Some(DevicesCommand::Address(args)) => set_address(&api, args, output).await,
        Some(DevicesCommand::Remove(args)) => remove::plain(&api, args, output).await,
        Some(DevicesCommand::Recover { yes }) => recover(&api, *yes, output).await,
        Some(DevicesCommand::Follow(args)) => follow(&api, args, output).await,
        Some(DevicesCommand::Accept(args)) => settle(&api, args, true, output).await,
        Some(DevicesCommand::Dismiss(args)) => settle(&api, args, false, output).await,
    };
    api.close().await;
    done.map(|()| ExitCode::SUCCESS)
}

async fn list(api: &Api, output: &Output) -> Result<()> {
    let status: LedgerStatus = api.get("/api/v1/ledger").await?;
    let listed = Listed {
        household: status.household,
        devices: status.members,
        invitations: api.get("/api/v1/invitations").await?,
        device: status.device.id,
    };
    output.print(&listed, describe)
}

async fn set_address(api: &Api, args: &AddressArgs, output: &Output) -> Result<()> {
    let devices: Vec<MemberBody> = api.get("/api/v1/devices").await?;
    let path = format!("/api/v1/devices/{}", named(&devices, &args.device.id)?.id);
    let address = if args.address == "none" {
        ""
    } else {
        &args.address
    };
    let change = DeviceChange {
        address: Some(address.to_owned()),
        ..DeviceChange::default()
    };
    let changed: HouseholdChanged = api.patch(&path, &change).await?;
    output.print(&changed, |_| {
        "Saved. `kinfolio devices` shows whether it can be reached.\n".to_owned()
    })
}

async fn recover(api: &Api, yes: bool, output: &Output) -> Result<()> {
    if !yes {
        print_error(
            "kinfolio: this device will continue without those that cannot be reached. Do this on one device only, \
            and only if the others are lost for good.",
        );
    }
    output.confirm("Continue without them?", yes).await?;
    let body = RecoverBody::default();
    let begun: RecoveredBody = api.post("/api/v1/devices/recover", &body).await?;
    output.print(&begun, |begun| {
        format!(
            "This device continues alone from block {}. Other devices follow it when they reconnect, and send the \
            changes that they had not sent yet. Remove those that are permanently lost: kinfolio devices remove \
            ID\n",
            grouped(begun.height)
        )
    })
}

/// What `kinfolio devices follow --json` prints.
#[derive(Serialize)]
struct Followed<'a> {
    follows: &'a str,
}

async fn follow(api: &Api, args: &DeviceArgs, output: &Output) -> Result<()> {
    let devices: Vec<MemberBody> = api.get("/api/v1/devices").await?;
    let device = named(&devices, &args.id)?;
    let path = format!("/api/v1/devices/{}/follow", device.id);
    let () = api.post(&path, &()).await?;
    let followed = Followed {
        follows: &device.id,
    };
    output.print(&followed, |_| {
        let name = safe(&device.name);
        format!("This device follows {name:?} as soon as the two can reach each other.\n")
    })
}

/// Accepts or dismisses the late changes of a removed device.
async fn settle(api: &Api, args: &DeviceArgs, accept: bool, output: &Output) -> Result<()> {
    let status: LedgerStatus = api.get("/api/v1/ledger").await?;
    let mut late = status.bucket.into_iter().flat_map(|bucket| bucket.late);
    let listed = late.find(|late| {
        late.name == args.id || args.id.len() >= ID_DIGITS_MIN && late.device.starts_with(&args.id)
    });
    let id = listed.map_or(args.id.clone(), |late| late.device);
    if id.len() != status.device.id.len() || !id.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return Err(Failure::WhichDevice(format!(
            "no changes of a removed device {:?} are waiting: give the whole id that `kinfolio status` has printed",
            safe(&id)
        )));
    }
    let answer = LateChangesAnswer { accept };
    let () = api
        .post(&format!("/api/v1/devices/{id}/late-changes"), &answer)
        .await?;
    output.print(&answer, |_| {
        if accept {
            "Its photos and its changes to photos are in the library now.\n".to_owned()
        } else {
            format!(
                "They stay in the backup. To take them after all: kinfolio devices accept {id}\n"
            )
        }
    })
}

/// Minimum number of digits that select a device by its id.
const ID_DIGITS_MIN: usize = 8;

/// Finds the one device with this name, or whose id starts with this text.
pub(super) fn named<'a>(devices: &'a [MemberBody], text: &str) -> Result<&'a MemberBody> {
    let begins = |one: &&MemberBody| text.len() >= ID_DIGITS_MIN && one.id.starts_with(text);
    let called = devices.iter().filter(|one| one.name == text);
    let mut those = called
        .chain(devices.iter().filter(begins))
        .map(|one| &one.id);
    let found = those.next();
    let clear = those.all(|other| Some(other) == found);
    let given = safe(text);
    match devices.iter().find(|one| Some(&one.id) == found) {
        Some(one) if clear => Ok(one),
        Some(_) => Err(Failure::WhichDevice(format!(
            "more than one device has the name {given:?} or an id that starts with it: give the whole id"
        ))),
        None => Err(Failure::WhichDevice(format!(
            "the household has no device {given:?}: give a name or id that `kinfolio devices` lists, or at least \
            the first {ID_DIGITS_MIN} digits of an id"
        ))),
    }
}

/// Devices that have been offline for less than this are not reported.
const DAY_SECONDS: u64 = 86_400;

/// Reports that a device has been offline for long, and the consequence.
fn silence(device: &MemberBody) -> Option<String> {
    if device.pruned {
        let since = device.last_seen.as_ref();
        let since = since.map_or("for a long time".to_owned(), |seen| format!("since {seen}"));
        return Some(format!(
            "does not count towards the quorum: offline {since}; it votes again once it reconnects"
        ));
    }
    let days = match device.silent_seconds / DAY_SECONDS {
        0 => return None,
        1 => "a day".to_owned(),
        days => format!("{days} days"),
    };
    Some(match &device.prune_at {
        Some(at) => format!("offline for {days}; stops counting towards the quorum at {at}"),
        None => format!("offline for {days}"),
    })
}

fn describe(listed: &Listed) -> String {
    let mut text = String::new();
    for device in &listed.devices {
        let reach = match (device.reachable, &device.last_seen) {
            _ if device.id == listed.device => "this device".to_owned(),
            (true, _) => "reachable".to_owned(),
            (false, Some(seen)) => format!("last seen {seen}"),
            (false, None) => "not seen since this device started".to_owned(),
        };
        let height = device
            .height
            .map_or_else(String::new, |height| format!(", block {}", grouped(height)));
        push_line!(
            text,
            "{}  {:8}  {} ({reach}{height})",
            device.id,
            device.role,
            safe(&device.name),
        );

        if let Some(silence) = silence(device) {
            push_line!(text, "    {}: {silence}", safe(&device.name));
        }
        for trouble in remarks(device) {
            push_line!(text, "    {}", safe(&trouble));
        }
    }
    let open = listed.invitations.iter();
    for one in open.filter(|one| one.state == InvitationState::Open) {
        push_line!(
            text,
            "an invitation is valid until {}; to withdraw it: kinfolio invite --withdraw {}",
            one.expires_at,
            one.id
        );
    }
    for one in &listed.invitations {
        let (Some(name), Some(words)) = (&one.name, &one.check_words) else {
            continue;
        };
        let name = safe(name);
        match one.state {
            InvitationState::Asking => push_line!(
                text,
                "{name} waits to be admitted; if it shows the check words {words}: kinfolio invite --let-in \
                {words}; if not: kinfolio invite --withdraw {}",
                one.id
            ),
            _ => push_line!(text, "{name} joined by invitation; check words: {words}"),
        }
    }
    text
}
