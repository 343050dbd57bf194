//! `kinfolio serve`: the headless node.

mod api;

use std::net::SocketAddr;
use std::path::Path;
use std::process::ExitCode;

use clap::Args;
use kinfolio_library::Library;
use kinfolio_library::layout::Layout;
use kinfolio_library::node::NetworkOptions;

use crate::failure::Failure;

#[derive(Debug, Args)]
pub(crate) struct ServeArgs {
    #[command(flatten)]
    api: api::ApiArgs,
    /// Address for the household's other devices; port 0 picks a free one
    #[arg(long, value_name = "ADDR", default_value = "0.0.0.0:8788")]
    peer: SocketAddr,
}

pub(crate) async fn run(root: &Path, args: &ServeArgs) -> Result<ExitCode, Failure> {
    Layout::new(root).expect_library()?;
    let (listener, peer) = listen_for_peers(args.peer)?;
    let prepared = api::prepare(root, &args.api)?;
    let options = NetworkOptions {
        listener: Some(listener),
        token: Some(prepared.entry_token()),
        ..NetworkOptions::default()
    };
    let library = Library::open_with(root, options).await?;
    let served = api::until_told(&library, &args.api, peer, &prepared).await;
    // Open the socket first, so that clients that see the library in use can connect.
    let _ = std::fs::remove_file(library.layout().socket());
    library.close().await;
    tracing::info!("ended");
    served.map(|()| ExitCode::SUCCESS)
}

/// Binds the port for the household's other devices before anything else is opened.
fn listen_for_peers(address: SocketAddr) -> Result<(std::net::TcpListener, SocketAddr), Failure> {
    let failed = |source| Failure::CannotListen {
        address: address.to_string(),
        option: "--peer",
        source,
    };
    let listener = std::net::TcpListener::bind(address).map_err(failed)?;
    let bound = listener.local_addr().map_err(failed)?;
    Ok((listener, bound))
}
