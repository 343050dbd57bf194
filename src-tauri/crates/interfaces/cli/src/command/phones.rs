//! `kinfolio phones`: lists the household's phones, allows or refuses them, and adds or revokes one.

use clap::{Args, Subcommand};
use kinfolio_api_types::labels::Defined;
use kinfolio_api_types::phones::{NewPhone, PhoneConnected, Phones, PhonesChange};
use kinfolio_environment::stderr;
use qrcode::render::unicode::Dense1x2;
use qrcode::{EcLevel, QrCode};

use crate::api::{Api, encoded};
use crate::failure::Result;
use crate::output::{Output, counted, print_error, push_line, safe};

const PATH: &str = "/api/v1/phones";

/// The app has one list for what it need not send again and for what it may delete, so it cannot be told later.
const IMMICH_WARNING: &str = "The Immich app counts a photo as backed up as soon as one PC has it. Use its \"Free up space\" only while \
    `kinfolio status` says that all photos are safe.";

#[derive(Debug, Args)]
pub(crate) struct PhonesArgs {
    #[command(subcommand)]
    command: Option<PhonesCommand>,
}

#[derive(Debug, Subcommand)]
enum PhonesCommand {
    /// Allow phones on all devices, with WebDAV and Immich's protocol
    On,
    /// Refuse them on all devices
    Off,
    /// Connect a phone: print its token, and show the link to its page; they are not shown again
    Add {
        /// What to call it
        #[arg(value_name = "NAME")]
        name: String,
        /// For a family member: it also sees and changes photos, except hidden ones; without this it can only send
        #[arg(long)]
        family: bool,
    },
    /// Revoke a phone's token on all devices
    Revoke {
        /// Its name
        #[arg(value_name = "NAME")]
        name: String,
        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
    },
}

pub(crate) async fn run(api: &Api, args: &PhonesArgs, output: &Output) -> Result<()> {
    match &args.command {
        None => output.print(&api.get(PATH).await?, describe),
        Some(switch @ (PhonesCommand::On | PhonesCommand::Off)) => {
            let change = PhonesChange {
                allowed: matches!(switch, PhonesCommand::On),
            };
            output.print(&api.patch(PATH, &change).await?, describe)
        }
        Some(PhonesCommand::Add { name, family }) => {
            let name = name.clone();
            let family = *family;
            let connected: PhoneConnected = api.post(PATH, &NewPhone { name, family }).await?;
            if !output.is_json() {
                show_links(&connected);
                print_error(IMMICH_WARNING);
            }
            output.print(&connected, |connected| format!("{}\n", connected.token))
        }
        Some(PhonesCommand::Revoke { name, yes }) => {
            if output.asks(*yes) {
                let question = format!("Disconnect the phone {:?} for good?", safe(name));
                output.agreed(&question).await?;
            }
            let before: Result<Phones> = api.get(PATH).await;
            let done: Defined = api
                .delete(&format!("/api/v1/tokens/{}", encoded(name)))
                .await?;
            super::older_devices::warn_of_access(api).await;
            let mut phones = before.iter().flat_map(|all| &all.phones);
            let phone = phones.find(|phone| phone.name == *name);
            if phone.is_some_and(|phone| phone.family) {
                print_error(
                    "kinfolio: a lost phone keeps the photos that are stored on it: lock or erase it from afar",
                );
            }
            if phone.is_some_and(|phone| phone.cloud_links > 0) {
                print_error(
                    "kinfolio: its links in the cloud end when their files are deleted: see `kinfolio links`",
                );
            }
            for album in phone.iter().flat_map(|phone| &phone.linked_albums) {
                print_error(&format!(
                    "kinfolio: its link to the album {} has ended",
                    safe(album)
                ));
            }
            output.print(&done, |_| "Revoked.\n".to_owned())
        }
    }
}

fn show_links(connected: &PhoneConnected) {
    let Some(first) = connected.links.first() else {
        return print_error(
            "No device has listened for phones yet, so there is no link: start the app or `kinfolio serve`.",
        );
    };
    if let Ok(code) = QrCode::with_error_correction_level(&first.url, EcLevel::L)
        && stderr().is_terminal()
    {
        print_error(
            &code
                .render::<Dense1x2>()
                .dark_color(Dense1x2::Light)
                .light_color(Dense1x2::Dark)
                .build(),
        );
    }
    connected
        .links
        .iter()
        .for_each(|link| print_error(&safe(&link.url)));
}

fn describe(all: &Phones) -> String {
    let mut text = if all.allowed {
        "Phones are allowed. Connect one with `kinfolio phones add NAME`.\n".to_owned()
    } else {
        "Phones are not allowed. Allow them with `kinfolio phones on`.\n".to_owned()
    };
    if let Some(trouble) = &all.trouble {
        push_line!(text, "They cannot reach this device: {}", safe(trouble));
    }
    if all.certificate_outdated {
        text.push_str("The household's certificate was made at a date that does not fit this clock: check the clock, \
             and install /kinfolio-ca.crt again on phones that refuse to connect.\n");
    }
    for address in all.addresses.iter().filter(|_| all.allowed) {
        push_line!(
            text,
            "address  {}  {}",
            safe(&address.url),
            safe(address.device.as_deref().unwrap_or("any device"))
        );
    }
    for phone in &all.phones {
        push_line!(
            text,
            "phone    {}  last upload: {}{}",
            safe(&phone.name),
            phone.uploaded_at.as_deref().unwrap_or("none"),
            if phone.family { "  family member" } else { "" }
        );
    }
    if all.left_out_count > 0 {
        push_line!(
            text,
            "Only in this device's inbox, and not backed up: {}",
            counted(all.left_out_count, "file", "files")
        );
    }
    for file in &all.left_out {
        push_line!(text, "  {}: {}", safe(&file.path), safe(&file.reason));
    }
    text
}
