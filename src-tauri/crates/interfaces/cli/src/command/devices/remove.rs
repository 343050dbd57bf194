//! `kinfolio devices remove`, also for a device that was stolen.

use std::process::ExitCode;

use kinfolio_api_types::State;
use kinfolio_api_types::theft::{DeviceRemoved, RevokedBody, TheftSteps};
use kinfolio_library::node::DeviceId;
use serde::Serialize;

use super::{RemoveArgs, named};
use crate::api::Api;
use crate::command::copies::{before_removal, counted_devices, why_no_backup};
use crate::command::recovery_key::{self, NewKey};
use crate::failure::{PARTLY_DONE, Result};
use crate::output::{Output, print_error, push_line, safe};

const THEFT: &str = "/api/v1/household/theft";

/// What `kinfolio devices remove --stolen --json` prints.
#[derive(Serialize)]
struct Stolen {
    #[serde(flatten)]
    steps: TheftSteps,
    new_key: Option<NewKey>,
}

/// Whether the device is in other hands. A person at a terminal is asked.
pub(super) async fn is_stolen(args: &RemoveArgs, output: &Output) -> bool {
    let question = format!(
        "Is {:?} stolen, or otherwise in other hands?",
        safe(&args.device.id)
    );
    args.stolen || output.asks(args.yes) && output.agreed(&question).await.is_ok()
}

pub(super) async fn plain(api: &Api, args: &RemoveArgs, output: &Output) -> Result<()> {
    let devices = counted_devices(api).await?;
    let device = named(&devices, &args.device.id)?;
    before_removal(device, output, args.yes).await?;
    let path = format!("/api/v1/devices/{}?gone={}", device.id, args.gone);
    let removed: DeviceRemoved = api.delete(&path).await?;
    if args.gone && why_no_backup(api).await.is_some() {
        print_error(
            "kinfolio: the backup may hold more photos from that device. Start Kinfolio with the backup connected; `kinfolio status` then asks about any that it finds.",
        );
    }
    output.print(&removed, |removed| {
        let name = safe(&device.name);
        let text = match removed.state {
            State::Committed => format!(
                "{name:?} is removed: its key is refused from now on. To join again it needs an invitation.\n"
            ),
            State::Pending if args.gone => format!(
                "{name:?} will be removed when you start the other devices, which may have its last photos. If they \
                 are lost too, run `kinfolio devices recover`.\n"
            ),
            State::Pending => format!(
                "{name:?} will be removed as soon as a majority of the household's devices can be reached. If it is \
                 gone for good and no majority is left, run this command again with --gone.\n"
            ),
        };
        text + &revoked(&removed.revoked)
    })
}

/// Does the steps that are left, so it can be repeated after any interruption.
pub(super) async fn stolen(api: &Api, args: &RemoveArgs, output: &Output) -> Result<ExitCode> {
    let devices = counted_devices(api).await?;
    let given = &args.device.id;
    let mut steps: TheftSteps = api.get(THEFT).await?;
    let id = match named(&devices, given) {
        Ok(device) => {
            before_removal(device, output, args.yes).await?;
            Some(device.id.clone())
        }
        Err(_) if [&steps.device, &steps.id].contains(&&Some(given.clone())) => {
            steps.id.filter(|_| steps.removing)
        }
        // It may have been removed before it was stolen.
        Err(_) if given.parse::<DeviceId>().is_ok() => Some(given.clone()),
        Err(unknown) => return Err(unknown),
    };
    if let Some(id) = id {
        let _: DeviceRemoved = api
            .delete(&format!("/api/v1/devices/{id}?stolen=true"))
            .await?;
    }
    steps = api.get(THEFT).await?;
    let mut new_key = None;
    if steps.needs_key && !steps.removing {
        new_key = Some(recovery_key::replace(api, args.yes, output).await?);
        steps = api.get(THEFT).await?;
    }
    let code = if steps.needs_key { PARTLY_DONE } else { 0 };
    output.print(&Stolen { steps, new_key }, describe)?;
    Ok(code.into())
}

fn revoked(revoked: &RevokedBody) -> String {
    let mut text = String::new();
    for (what, names) in [
        ("tokens and phones", &revoked.tokens),
        ("links to the albums", &revoked.links),
        ("webhooks", &revoked.webhooks),
    ] {
        if !names.is_empty() {
            push_line!(text, "Revoked its {what}: {}", safe(&names.join(", ")));
        }
    }
    text
}

fn describe(Stolen { steps, new_key }: &Stolen) -> String {
    let name = safe(steps.device.as_deref().unwrap_or_default());
    let mut text = revoked(&steps.revoked);
    if steps.removing {
        push_line!(
            text,
            "{name:?} is NOT removed yet. Start the other devices, then run this command again.\n\
             If they are lost too, connect the backup and run `kinfolio devices recover` first.\n\
             If the backup is in a cloud or on a NAS, replace its credentials now. Until then the stolen device can \
             read new photos and send changes through it."
        );
        return text;
    }
    push_line!(
        text,
        "{name:?} is removed. All browsers are signed out, and the root certificate is replaced."
    );
    match new_key {
        Some(key) => push_line!(text, "{}", key.describe()),
        None => push_line!(
            text,
            "The recovery key is replaced. `kinfolio recovery-key` prints it."
        ),
    }
    text += "Left for you to do:\n  Start any devices that are off, so that they learn of this.\n";
    if steps.needs_password {
        text += "  Set a new password: kinfolio password set\n";
    }
    for webhook in &steps.webhooks {
        let secret = webhook.secret.as_deref().unwrap_or_default();
        push_line!(
            text,
            "  Give the receiver of the webhook {} its new secret: {secret}",
            safe(&webhook.name)
        );
    }
    text + "  If the backup is in a cloud or on a NAS, replace its credentials there and on each device.\n  \
        If it is not encrypted, those credentials are all that protects it.\n  \
        Remove the old root certificate from phones and browsers, and install the new one.\n  \
        Check `kinfolio devices`, `tokens`, `links`, `webhooks` and `household` for anything that you do not know.\n"
}
