//! The commands: one module each, with its arguments. A new one is listed here.

pub(crate) mod access;
pub(crate) mod alike;
pub(crate) mod bench;
pub(crate) mod blocks;
mod check;
pub(crate) mod chosen;
mod copies;
mod damaged;
pub(crate) mod devices;
mod doctor;
pub(crate) mod edit;
pub(crate) mod export;
pub(crate) mod fields;
mod held;
mod help;
pub(crate) mod history;
pub(crate) mod household;
pub(crate) mod import;
mod in_place;
pub(crate) mod init;
pub(crate) mod invite;
pub(crate) mod join;
pub(crate) mod labels;
pub(crate) mod ledger;
pub(crate) mod links;
pub(crate) mod manual;
mod move_library;
mod older_devices;
pub(crate) mod phones;
pub(crate) mod purge;
pub(crate) mod recognition;
pub(crate) mod recovery_key;
pub(crate) mod reindex;
pub(crate) mod restore;
pub(crate) mod resume_access;
pub(crate) mod sample;
pub(crate) mod search;
pub(crate) mod serve;
pub(crate) mod show;
pub(crate) mod status;
mod tidy;
pub(crate) mod tokens;
pub(crate) mod transfers;
pub(crate) mod undo;
pub(crate) mod usage;
pub(crate) mod verify;
pub(crate) mod watch;
pub(crate) mod webhooks;

use std::process::ExitCode;

use clap::Subcommand;
use kinfolio_library::layout::default_folder;
use kinfolio_library::location;

use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::Output;
use labels::{ALBUMS, CAMERAS, PEOPLE, TAGS};
use usage::Usage;

// The order is that of `kinfolio --help`. Each paragraph is one task, with its heading in `help.rs`. This is no doc
// comment, because clap would print that.
#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Create a new household with this device as its first member
    Init(init::InitArgs),
    /// Run the headless node: HTTP API and web UI
    Serve(serve::ServeArgs),
    /// Show this device, the chain and its members
    Status,

    /// Import files and folders, recursively
    Import(import::ImportArgs),
    /// Say whether a folder, card or archive can be deleted; ends with 0 only if all its files are safe
    Check(check::CheckArgs),
    /// List the phones that upload; allow them, or add or revoke one
    Phones(phones::PhonesArgs),
    /// List the folders whose photos are left in place; say where a missing one is now
    InPlace(in_place::InPlaceArgs),

    /// Search, with the same syntax as the app's search box
    Search(search::SearchArgs),
    /// Show a photo's details, or its edit history
    Show(show::ShowArgs),
    /// List the cameras that took photos
    Cameras,
    /// Show how many photos are analysed, or switch the recognition of faces, things or text on or off
    Recognition(recognition::RecognitionArgs),

    /// Change photos: tag, rate, date, hide or trash them
    Edit(edit::EditArgs),
    /// List the household's albums, or add, rename, merge or remove one
    Albums(labels::LabelsArgs),
    /// List the household's tags, or add, rename, merge or remove one
    Tags(labels::LabelsArgs),
    /// List the people in photos, or add, rename, merge or remove one
    People(labels::LabelsArgs),
    /// List the household's custom fields, or define or remove one
    Fields(fields::FieldsArgs),
    /// List photos that look alike, or keep the best of some
    Alike(alike::AlikeArgs),
    /// List proposals for albums, dates, places, copies and clutter, or accept or dismiss them
    Tidy(tidy::TidyArgs),
    /// Undo this device's last change on every device; run it again to undo the change before that
    Undo(undo::UndoArgs),
    /// Permanently delete the originals of photos in the trash, on all devices and in the bucket
    Purge(purge::PurgeArgs),

    /// Export originals byte for byte, and edited photos as JPEG
    Export(export::ExportArgs),
    /// List the links to albums; add or revoke one
    Links(links::LinksArgs),
    /// List the changes that are not shared yet, or wait for a person; apply or discard them
    Held(held::HeldArgs),

    /// Invite a device to join the household; needs a running node
    Invite(invite::InviteArgs),
    /// Join a household that has invited this device
    Join(join::JoinArgs),
    /// List the household's devices, or remove one
    Devices(devices::DevicesArgs),
    /// Show or change the household's settings, such as its backup (the bucket)
    Household(household::HouseholdArgs),
    /// Show, pause or limit the copying of photos to and from this device
    Transfers(transfers::TransfersArgs),

    /// Print the household's recovery key. With it and the bucket you can restore everything if all devices are lost.
    /// Keep it outside your home
    RecoveryKey(recovery_key::RecoveryKeyArgs),
    /// Check the whole chain without writing anything, or test the backup
    Verify(verify::VerifyArgs),
    /// List the files that have gone bad in this device's folders; get the good ones back
    Damaged(damaged::DamagedArgs),
    /// Restore everything in the household's bucket to this empty folder, as a new device
    Restore(restore::RestoreArgs),
    /// Switch links, tokens and phones on again after a restore
    ResumeAccess(resume_access::ResumeAccessArgs),

    /// Set or remove the password with which people sign in to the web UI
    #[command(subcommand)]
    Password(access::PasswordCommand),
    /// Show a QR code that signs in one browser; needs a running node
    SignInCode(access::SignInCodeArgs),
    /// Sign out all browsers that use this device
    SignOut(access::SignOutArgs),
    /// List the household's tokens for programs, or add or revoke one
    Tokens(tokens::TokensArgs),

    /// Try what depends on this computer in a temporary library, and save a report; ends with 1 if something fails
    Doctor(doctor::DoctorArgs),
    /// Rebuild the search index and the catalogue from the chain; stop the node first
    Reindex,
    /// Move the library to another disk; stop the node first
    Move(move_library::MoveArgs),
    /// Print the script that completes these commands in a shell
    Completions(manual::CompletionsArgs),
    /// Write the manual pages of all commands into a folder
    Manual(manual::ManualArgs),

    /// List the addresses that are called when photos change, or add or remove one
    Webhooks(webhooks::WebhooksArgs),
    /// List blocks of the chain
    Blocks(blocks::BlocksArgs),
    /// Read the chain for other programs
    #[command(subcommand)]
    Ledger(ledger::Ledger),
    /// Write generated photos for demos, tests and load; needs no library
    Sample(sample::SampleArgs),
    /// Run benchmarks
    #[command(subcommand)]
    Bench(bench::Bench),
}

pub(crate) async fn run(usage: Usage, output: &Output) -> Result<ExitCode> {
    let data = || {
        usage
            .data
            .clone()
            .or_else(default_folder)
            .ok_or(Failure::NoDataFolder)
    };
    let root = || Ok::<_, Failure>(location::root(&data()?)?);
    // Opens the API, calls a command with it, and closes it even after an error.
    macro_rules! with_api {
        ($run:path, $($argument:expr),*) => {{
            let api = Api::open(&root()?).await?;
            let done = $run(&api, $($argument),*).await;
            api.close().await;
            done.map(|()| ExitCode::SUCCESS)
        }};
    }
    match usage.command {
        Command::Init(args) => init::run(&root()?, &args, output),
        Command::Serve(args) => serve::run(&root()?, &args).await,
        Command::Invite(args) => with_api!(invite::run, &args, output),
        Command::Join(args) => join::run(&root()?, &args, output).await,
        Command::RecoveryKey(args) => recovery_key::run(&root()?, &args, output).await,
        Command::Restore(args) => restore::run(&root()?, &args, output).await,
        Command::ResumeAccess(args) => with_api!(resume_access::run, &args, output),
        Command::Devices(args) => devices::run(&root()?, &args, output).await,
        Command::Household(args) => with_api!(household::run, &root()?, &args, output),
        Command::Transfers(args) => with_api!(transfers::run, &args, output),
        Command::Tokens(args) => with_api!(tokens::run, &args, output),
        Command::Password(command) => access::password(&root()?, &command, output).await,
        Command::SignInCode(args) => with_api!(access::sign_in_code, &args, output),
        Command::SignOut(args) => with_api!(access::sign_out, &args, output),
        Command::Webhooks(args) => with_api!(webhooks::run, &args, output),
        Command::Import(args) => import::run(&root()?, &args, output).await,
        Command::Check(args) => check::run(&root()?, &args, output).await,
        Command::Search(args) => with_api!(search::run, &args, output),
        Command::Show(args) => with_api!(show::run, &args, output),
        Command::Export(args) => export::run(&root()?, &args, output).await,
        Command::Edit(args) => with_api!(edit::run, &args, output),
        Command::Alike(args) => with_api!(alike::run, &args, output),
        Command::Tidy(args) => with_api!(tidy::run, &args, output),
        Command::Tags(args) => with_api!(labels::run, TAGS, &args, output),
        Command::Albums(args) => with_api!(labels::run, ALBUMS, &args, output),
        Command::People(args) => with_api!(labels::run, PEOPLE, &args, output),
        Command::Cameras => with_api!(labels::run, CAMERAS, &Default::default(), output),
        Command::Fields(args) => with_api!(fields::run, &args, output),
        Command::Recognition(args) => with_api!(recognition::run, &args, output),
        Command::Phones(args) => with_api!(phones::run, &args, output),
        Command::InPlace(args) => with_api!(in_place::run, &args, output),
        Command::Links(args) => with_api!(links::run, &args, output),
        Command::Held(args) => with_api!(held::run, &args, output),
        Command::Damaged(args) => damaged::run(&root()?, &args, output).await,
        Command::Undo(args) => with_api!(undo::run, &args, output),
        Command::Purge(args) => with_api!(purge::run, &args, output),
        Command::Status => with_api!(status::run, output),
        Command::Verify(args) if args.backup => verify::backup(&root()?, output).await,
        Command::Verify(args) => verify::run(&root()?, &args, output),
        Command::Doctor(args) => doctor::run(root().ok().as_deref(), &args, output).await,
        Command::Reindex => reindex::run(&root()?, output).await,
        Command::Move(args) => move_library::run(&data()?, &args, output),
        Command::Blocks(args) => with_api!(blocks::run, &args, output),
        Command::Ledger(ledger::Ledger::Dump) => ledger::dump(&root()?),
        Command::Bench(bench::Bench::Ledger(args)) => bench::ledger(&args, output).await,
        Command::Bench(bench::Bench::Node(args)) => bench::node(&root()?, args).await,
        Command::Sample(args) => sample::run(&args, output),
        Command::Completions(args) => manual::completions(&args, output),
        Command::Manual(args) => manual::pages(&args, output),
    }
}
