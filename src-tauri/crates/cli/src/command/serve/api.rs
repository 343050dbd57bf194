//! The part of `kinfolio serve` that answers requests.

use std::collections::BTreeSet;
use std::io::Write;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use kinfolio_http::dto::ledger::{MemberBody, standing};
use kinfolio_http::{Access, log, router, serve, socket};
use kinfolio_library::layout::Layout;
use kinfolio_library::{Library, Token, bucket, household, import};
use tokio::net::TcpListener;
use tokio::signal::unix::{SignalKind, signal};
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use crate::command::status::{advice, troubles};
use crate::failure::Failure;
use crate::output::{print_error, safe};

#[derive(Debug, Args)]
pub(super) struct ApiArgs {
    /// Address for the HTTP API and the web UI; port 0 picks a free one
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1:8787")]
    api: SocketAddr,
    /// Accept the token in this file instead of the one in the library's api-token
    #[arg(long, value_name = "F")]
    web_token_file: Option<PathBuf>,
}

/// What is read and started before the library is opened.
pub(super) struct Prepared {
    pub(super) token: Token,
    _log: Option<log::WorkerGuard>,
}

/// Reads the token and starts logging, so that errors on opening the library are logged.
pub(super) fn prepare(root: &Path, args: &ApiArgs) -> Result<Prepared, Failure> {
    let layout = Layout::new(root);
    let token = Token::read(args.web_token_file.as_ref().unwrap_or(&layout.token()))?;
    let _log = log::to(&layout.logs());
    Ok(Prepared { token, _log })
}

/// Serves until SIGTERM or SIGINT.
pub(super) async fn until_told(
    library: &Library,
    args: &ApiArgs,
    peer: SocketAddr,
    prepared: &Prepared,
) -> Result<(), Failure> {
    let mut terminate = on_signal(SignalKind::terminate())?;
    let mut interrupt = on_signal(SignalKind::interrupt())?;
    let (listener, address) = listen(args.api).await?;
    let path = library.layout().socket();
    let local = socket::bind(&path).map_err(|source| Failure::Io {
        doing: "listen on",
        path,
        source,
    })?;

    let stop = CancellationToken::new();
    let network = router(library.clone(), Access::Token(prepared.token.clone()));
    let here = router(library.clone(), Access::Local);
    let mut listeners = JoinSet::new();
    listeners.spawn(serve::on(listener, network, stop.clone()));
    listeners.spawn(serve::on(local, here, stop.clone()));
    import::resume(library).await?;
    bucket::start(library);
    let mut warnings = Warnings::default();
    warnings.tell(library);
    tracing::info!(%address, device = %library.device(), "serving");
    announce(&format!(
        "ready api={address} peer={peer} device={}",
        library.device()
    ))?;

    tokio::select! {
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
        () = warnings.keep_telling(library) => {}
        ended = listeners.join_next() => tracing::error!(?ended, "a listener stopped"),
    }
    tracing::info!("ending");
    stop.cancel();
    // Event streams end when the library closes, not with their requests.
    library.closing().cancel();
    while listeners.join_next().await.is_some() {}
    Ok(())
}

/// How often to check for problems.
const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Problems of the bucket and the devices, this device first. Each is printed to stderr once while it lasts.
#[derive(Default)]
struct Warnings(BTreeSet<String>);

impl Warnings {
    fn tell(&mut self, library: &Library) {
        let bucket = bucket::status(library).and_then(|bucket| bucket.trouble);
        // The next check reads the catalogue again.
        let devices = household::devices(library).unwrap_or_default();
        let devices: Vec<_> = devices.iter().map(MemberBody::new).collect();
        let here = household::status(library);
        let id = here.device.id.to_string();
        let here = advice(standing(&here.standing), &id, &devices);
        let here = here.map(|text| format!("this device does not vote: {text}"));
        let devices = devices.iter().flat_map(troubles);
        let now: BTreeSet<_> = here.into_iter().chain(bucket).chain(devices).collect();
        for trouble in now.difference(&self.0) {
            print_error(&format!("warning: {}", safe(trouble)));
        }
        self.0 = now;
    }

    /// Runs until the process ends.
    async fn keep_telling(&mut self, library: &Library) {
        loop {
            tokio::time::sleep(POLL_INTERVAL).await;
            self.tell(library);
        }
    }
}

async fn listen(address: SocketAddr) -> Result<(TcpListener, SocketAddr), Failure> {
    let failed = |source| Failure::CannotListen {
        address: address.to_string(),
        option: "--api",
        source,
    };
    let listener = TcpListener::bind(address).await.map_err(failed)?;
    let bound = listener.local_addr().map_err(failed)?;
    Ok((listener, bound))
}

fn on_signal(kind: SignalKind) -> Result<tokio::signal::unix::Signal, Failure> {
    signal(kind).map_err(|source| Failure::Runtime { source })
}

/// Prints the only line on stdout.
fn announce(line: &str) -> Result<(), Failure> {
    let mut out = std::io::stdout().lock();
    writeln!(out, "{line}")
        .and_then(|()| out.flush())
        .map_err(Failure::Print)
}
