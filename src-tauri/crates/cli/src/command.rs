//! The commands: one module each, with its arguments. A new one is listed here.

pub(crate) mod access;
pub(crate) mod alike;
pub(crate) mod bench;
pub(crate) mod blocks;
pub(crate) mod chosen;
mod copies;
pub(crate) mod devices;
pub(crate) mod edit;
pub(crate) mod export;
pub(crate) mod fields;
pub(crate) mod history;
pub(crate) mod household;
pub(crate) mod import;
pub(crate) mod init;
pub(crate) mod invite;
pub(crate) mod join;
pub(crate) mod labels;
pub(crate) mod ledger;
pub(crate) mod links;
pub(crate) mod manual;
pub(crate) mod phones;
pub(crate) mod purge;
pub(crate) mod recognition;
pub(crate) mod recovery_key;
pub(crate) mod reindex;
pub(crate) mod restore;
pub(crate) mod sample;
pub(crate) mod search;
pub(crate) mod serve;
pub(crate) mod show;
pub(crate) mod status;
pub(crate) mod tokens;
pub(crate) mod undo;
pub(crate) mod verify;
pub(crate) mod watch;
pub(crate) mod webhooks;

use std::process::ExitCode;

use clap::Subcommand;
use labels::{ALBUMS, CAMERAS, PEOPLE, TAGS};

use crate::failure::Failure;
use crate::output::Output;
use crate::usage::Usage;

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Create a new household with this device as its first member
    Init(init::InitArgs),
    /// Run the headless node: HTTP API and web UI
    Serve(serve::ServeArgs),
    /// Invite a device to join the household; needs a running node
    Invite(invite::InviteArgs),
    /// Join a household that has invited this device
    Join(join::JoinArgs),
    /// Print the household's recovery key. With it and the bucket you can restore everything if all devices are lost.
    /// Keep it outside your home
    RecoveryKey,
    /// Restore everything in the household's bucket to this empty folder, as a new device
    Restore(restore::RestoreArgs),
    /// List the household's devices, or remove one
    Devices(devices::DevicesArgs),
    /// Show or change the household's settings
    Household(household::HouseholdArgs),
    /// List the household's tokens for programs, or add or revoke one
    Tokens(tokens::TokensArgs),
    /// Set or remove the password with which people sign in to the web UI
    #[command(subcommand)]
    Password(access::PasswordCommand),
    /// Show a QR code that signs in one browser; needs a running node
    SignInCode(access::SignInCodeArgs),
    /// Sign out all browsers that use this device
    SignOut,
    /// List the addresses that are called when photos change, or add or remove one
    Webhooks(webhooks::WebhooksArgs),
    /// Import files and folders, recursively
    Import(import::ImportArgs),
    /// Search, with the same syntax as the app's search box
    Search(search::SearchArgs),
    /// Show a photo's details, or its edit history
    Show(show::ShowArgs),
    /// Export originals, byte for byte
    Export(export::ExportArgs),
    /// Change photos
    Edit(edit::EditArgs),
    /// List photos that look alike, or keep the best of some
    Alike(alike::AlikeArgs),
    /// List the household's tags, or add, rename, merge or remove one
    Tags(labels::LabelsArgs),
    /// List the household's albums, or add, rename, merge or remove one
    Albums(labels::LabelsArgs),
    /// List the people in photos, or add, rename, merge or remove one
    People(labels::LabelsArgs),
    /// List the cameras that took photos
    Cameras,
    /// List the household's custom fields, or define or remove one
    Fields(fields::FieldsArgs),
    /// Show how many photos are analysed, or switch the recognition of faces, things or text on or off
    Recognition(recognition::RecognitionArgs),
    /// List the phones that upload; allow them, or add or revoke one
    Phones(phones::PhonesArgs),
    /// List the links to albums; add or revoke one
    Links(links::LinksArgs),
    /// Undo this device's last change on every device; run it again to undo the change before that
    Undo(undo::UndoArgs),
    /// Permanently delete the originals of photos in the trash, on all devices and in the bucket
    Purge(purge::PurgeArgs),
    /// Show this device, the chain and its members
    Status,
    /// Check the whole chain; writes nothing
    Verify(verify::VerifyArgs),
    /// Rebuild the search index and the catalogue from the chain; stop the node first
    Reindex,
    /// List blocks of the chain
    Blocks(blocks::BlocksArgs),
    /// Read the chain for other programs
    #[command(subcommand)]
    Ledger(ledger::Ledger),
    /// Run benchmarks
    #[command(subcommand)]
    Bench(bench::Bench),
    /// Write generated photos for demos, tests and load; needs no library
    Sample(sample::SampleArgs),
    /// Print the script that completes these commands in a shell
    Completions(manual::CompletionsArgs),
    /// Write the manual pages of all commands into a folder
    Manual(manual::ManualArgs),
}

pub(crate) async fn run(usage: Usage, output: &Output) -> Result<ExitCode, Failure> {
    let data = usage.data;
    match usage.command {
        Command::Init(args) => init::run(&folder(data)?, &args, output),
        Command::Serve(args) => serve::run(&folder(data)?, &args).await,
        Command::Invite(args) => invite::run(&folder(data)?, &args, output).await,
        Command::Join(args) => join::run(&folder(data)?, &args, output).await,
        Command::RecoveryKey => recovery_key::run(&folder(data)?, output),
        Command::Restore(args) => restore::run(&folder(data)?, &args, output).await,
        Command::Devices(args) => devices::run(&folder(data)?, &args, output).await,
        Command::Household(args) => household::run(&folder(data)?, &args, output).await,
        Command::Tokens(args) => tokens::run(&folder(data)?, &args, output).await,
        Command::Password(command) => access::password(&folder(data)?, &command, output).await,
        Command::SignInCode(args) => access::sign_in_code(&folder(data)?, &args, output).await,
        Command::SignOut => access::sign_out(&folder(data)?, output).await,
        Command::Webhooks(args) => webhooks::run(&folder(data)?, &args, output).await,
        Command::Import(args) => import::run(&folder(data)?, &args, output).await,
        Command::Search(args) => search::run(&folder(data)?, &args, output).await,
        Command::Show(args) => show::run(&folder(data)?, &args, output).await,
        Command::Export(args) => export::run(&folder(data)?, &args, output).await,
        Command::Edit(args) => edit::run(&folder(data)?, &args, output).await,
        Command::Alike(args) => alike::run(&folder(data)?, &args, output).await,
        Command::Tags(args) => labels::run(&folder(data)?, TAGS, &args, output).await,
        Command::Albums(args) => labels::run(&folder(data)?, ALBUMS, &args, output).await,
        Command::People(args) => labels::run(&folder(data)?, PEOPLE, &args, output).await,
        Command::Cameras => labels::list(&folder(data)?, CAMERAS, output).await,
        Command::Fields(args) => fields::run(&folder(data)?, &args, output).await,
        Command::Recognition(args) => recognition::run(&folder(data)?, &args, output).await,
        Command::Phones(args) => phones::run(&folder(data)?, &args, output).await,
        Command::Links(args) => links::run(&folder(data)?, &args, output).await,
        Command::Undo(args) => undo::run(&folder(data)?, &args, output).await,
        Command::Purge(args) => purge::run(&folder(data)?, &args, output).await,
        Command::Status => status::run(&folder(data)?, output).await,
        Command::Verify(args) => verify::run(&folder(data)?, &args, output),
        Command::Reindex => reindex::run(&folder(data)?, output).await,
        Command::Blocks(args) => blocks::run(&folder(data)?, &args, output).await,
        Command::Ledger(ledger::Ledger::Dump) => ledger::dump(&folder(data)?),
        Command::Bench(bench::Bench::Ledger(args)) => bench::ledger(&args, output).await,
        Command::Bench(bench::Bench::Node(args)) => bench::node(&folder(data)?, args).await,
        Command::Sample(args) => sample::run(&args, output),
        Command::Completions(args) => manual::completions(&args, output),
        Command::Manual(args) => manual::pages(&args, output),
    }
}

/// The library folder: as given, or the platform's data folder.
fn folder(told: Option<std::path::PathBuf>) -> Result<std::path::PathBuf, Failure> {
    told.or_else(kinfolio_library::layout::default_folder)
        .ok_or(Failure::NoDataFolder)
}
