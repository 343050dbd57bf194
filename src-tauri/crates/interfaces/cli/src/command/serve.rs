//! `kinfolio serve`: the headless node.

mod api;
mod setup;
mod welcome;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use kinfolio_common::files;
use kinfolio_environment::StopSignals;
use kinfolio_library::layout::{Layout, folder_marks};
use kinfolio_library::node::{Address, NetworkOptions, ParseAddressError, expect_writable_record};
use kinfolio_library::rebuilding::Reporter;
use kinfolio_library::{Library, LibraryError};

use crate::failure::{Failure, Result};
use crate::progress;

#[derive(Debug, Args)]
pub(crate) struct ServeArgs {
    #[command(flatten)]
    api: api::ApiArgs,
    /// Address for the household's other devices; port 0 picks a free one
    #[arg(
        long,
        value_name = "ADDR",
        env = "KINFOLIO_PEER",
        default_value = "0.0.0.0:8788"
    )]
    peer: SocketAddr,
    /// Also tell the other devices this IP address or DNS name, such as that of a router that forwards the port.
    /// Without a port, that of --peer applies. Separate several with commas
    #[arg(long, value_name = "ADDR", env = "KINFOLIO_ADVERTISE", value_delimiter = ',', value_parser = advertised)]
    advertise: Vec<Advertised>,
    #[command(flatten)]
    setup: setup::SetupArgs,
}

/// The text of a valid address. Its port may be missing until the listener is bound.
#[derive(Clone, Debug)]
struct Advertised(String);

/// Why an address cannot be advertised.
#[derive(Debug, thiserror::Error)]
enum BadAddress {
    #[error(transparent)]
    Syntax(#[from] ParseAddressError),
    #[error(
        "no device can connect to it: give the address and the port at which the others reach this one"
    )]
    Unspecified,
}

fn advertised(text: &str) -> Result<Advertised, BadAddress> {
    let text = text.trim();
    let address = Address::parse_with_port(text, u16::MAX)?;
    let is_any = address.socket().is_some_and(|at| at.ip().is_unspecified());
    if is_any || address.port() == 0 {
        Err(BadAddress::Unspecified)
    } else {
        Ok(Advertised(text.to_owned()))
    }
}

pub(crate) async fn run(root: &Path, args: &ServeArgs) -> Result<ExitCode> {
    // The first process of a container does not get signals for which it does not listen.
    let mut stop = StopSignals::listen().map_err(Failure::Runtime)?;
    if !args.setup.makes_library() && !args.setup.welcome {
        Layout::new(root).expect_library()?;
    }
    let record = record_folder()?;
    let (listener, peer) = listen_for_peers(args.peer)?;
    let make_library = async {
        if args.setup.welcome {
            welcome::offer(root, &args.api).await
        } else {
            setup::ensure_library(root, &args.setup)
                .await
                .map(|()| None)
        }
    };
    let bound = tokio::select! {
        made = make_library => made?,
        () = stop.received() => return Ok(ExitCode::SUCCESS),
    };
    let prepared = api::prepare(root, &args.api)?;
    let with_port = |text: &Advertised| Address::parse_with_port(&text.0, peer.port()).ok();
    let options = NetworkOptions {
        listener: Some(listener),
        advertised: args.advertise.iter().filter_map(with_port).collect(),
        folder_marks: Some(record),
        requires_folder_marks: true,
        token: Some(prepared.entry_token()),
        ..NetworkOptions::default()
    };
    let reporter = Reporter::default();
    let opening = Library::open_reporting(root, Some(options), &reporter);
    let library = tokio::select! {
        biased;
        () = stop.received() => return Ok(ExitCode::SUCCESS),
        opened = progress::rebuilding(&reporter, progress::OPENING, opening) => opened?,
    };
    let served = api::until_told(&library, (&args.api, bound), peer, &prepared, stop).await;
    // Open the socket first, so that clients that see the library in use can connect.
    let _ = files::remove_file(library.core().layout().socket());
    library.close().await;
    tracing::info!("ended");
    served.map(|()| ExitCode::SUCCESS)
}

/// The folder for the record of the last run. It is checked before the library is touched, because a device that
/// starts without its record gives up its votes.
fn record_folder() -> Result<PathBuf> {
    let folder = folder_marks().ok_or(Failure::NoStateFolder)?;
    expect_writable_record(&folder).map_err(LibraryError::Node)?;
    Ok(folder)
}

/// Binds the port for the household's other devices before anything else is opened.
fn listen_for_peers(address: SocketAddr) -> Result<(std::net::TcpListener, SocketAddr)> {
    let failed = |source| Failure::CannotListen {
        address: address.to_string(),
        option: "--peer",
        source,
    };
    let listener = std::net::TcpListener::bind(address).map_err(failed)?;
    let bound = listener.local_addr().map_err(failed)?;
    Ok((listener, bound))
}
