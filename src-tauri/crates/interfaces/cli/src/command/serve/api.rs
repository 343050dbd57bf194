//! The part of `kinfolio serve` that answers requests.

use std::collections::BTreeSet;
use std::io::Write;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use clap::builder::BoolishValueParser;
use kinfolio_api_types::ledger::{MemberBody, standing};
use kinfolio_environment::StopSignals;
use kinfolio_environment::net::TcpListener;
use kinfolio_environment::net::socket;
use kinfolio_environment::stdout;
use kinfolio_http::{Access, TrustedProxy, router};
use kinfolio_http_server::serve;
use kinfolio_http_server::tls::{LocalName, Tls};
use kinfolio_library::layout::Layout;
use kinfolio_library::node::EntryToken;
use kinfolio_library::{Library, Token, access, backup, household, import};
use kinfolio_monitoring::log;
use kinfolio_monitoring::telemetry::Telemetry;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use crate::command::status::{advice, troubles};
use crate::failure::{Failure, Result};
use crate::output::{print_error, safe};

#[derive(Debug, Args)]
pub(super) struct ApiArgs {
    /// Address for the HTTP API and the web UI; port 0 picks a free one
    #[arg(
        long,
        env = "KINFOLIO_API",
        value_name = "ADDR",
        default_value = "127.0.0.1:8787"
    )]
    pub(super) api: SocketAddr,
    /// Accept the token in this file instead of the one in the library's api-token
    #[arg(long, env = "KINFOLIO_WEB_TOKEN_FILE", value_name = "F")]
    pub(super) web_token_file: Option<PathBuf>,
    /// Use the certificate chain in this PEM file for HTTPS instead of the household's own
    #[arg(
        long,
        env = "KINFOLIO_TLS_CERT",
        value_name = "F",
        requires = "tls_key"
    )]
    tls_cert: Option<PathBuf>,
    /// The key of --tls-cert, in a PEM file
    #[arg(
        long,
        env = "KINFOLIO_TLS_KEY",
        value_name = "F",
        requires = "tls_cert"
    )]
    tls_key: Option<PathBuf>,
    /// Put this name or private address into the household's certificates, too; may be repeated
    #[arg(
        long,
        env = "KINFOLIO_TLS_NAME",
        value_name = "NAME",
        value_delimiter = ',',
        conflicts_with = "tls_cert"
    )]
    tls_name: Vec<LocalName>,
    /// Believe the X-Forwarded headers of the proxy with this address or in this network; may be repeated
    #[arg(
        long,
        env = "KINFOLIO_TRUSTED_PROXY",
        value_name = "ADDR",
        value_delimiter = ','
    )]
    pub(super) trusted_proxy: Vec<TrustedProxy>,
    /// Write the log to stdout, too
    #[arg(long, env = "KINFOLIO_LOG_STDOUT", value_parser = BoolishValueParser::new())]
    log_stdout: bool,
    /// Send logs, metrics and traces to the OpenTelemetry collector at this address (OTLP over HTTP)
    #[arg(
        long,
        env = "OTEL_EXPORTER_OTLP_ENDPOINT",
        value_name = "URL",
        hide_env_values = true
    )]
    otlp: Option<String>,
}

/// What is read and started before the library is opened.
pub(super) struct Prepared {
    token: Token,
    telemetry: Option<Telemetry>,
    _log: Option<log::Logging>,
}

impl Prepared {
    /// The token that programs need to add entries on the port for other devices.
    pub(super) fn entry_token(&self) -> EntryToken {
        EntryToken::new(self.token.secret())
    }
}

/// Reads the token and starts logging, so that errors on opening the library are logged.
pub(super) fn prepare(root: &Path, args: &ApiArgs) -> Result<Prepared> {
    let layout = Layout::new(root);
    let token = Token::read(args.web_token_file.as_ref().unwrap_or(&layout.token()))?;
    let headers =
        kinfolio_environment::text_variable("OTEL_EXPORTER_OTLP_HEADERS").unwrap_or_default();
    let endpoint = args.otlp.as_deref().filter(|endpoint| !endpoint.is_empty());
    let telemetry = endpoint
        .map(|endpoint| Telemetry::new(endpoint, &headers))
        .transpose()?;
    let also = log::Also {
        stdout: args.log_stdout,
        telemetry: telemetry.clone(),
    };
    let log = log::to(&layout.logs(), &also);
    Ok(Prepared {
        token,
        telemetry,
        _log: log,
    })
}

impl ApiArgs {
    /// The certificate that the operator has given.
    pub(super) fn own_tls(&self) -> Result<Option<Tls>> {
        let files = self.tls_cert.clone().zip(self.tls_key.clone());
        Ok(files
            .map(|(certificate, key)| Tls::from_files(certificate, key))
            .transpose()?)
    }
}

/// Serves until SIGTERM or SIGINT. `bound` is the port if the welcome page has had it.
pub(super) async fn until_told(
    library: &Library,
    (args, bound): (&ApiArgs, Option<TcpListener>),
    peer: SocketAddr,
    prepared: &Prepared,
    mut signals: StopSignals,
) -> Result<()> {
    if let Some(path) = &args.web_token_file {
        access::use_admin_token(library.access(), path)?;
    }
    let of_household = || Tls::of_household(library.clone(), args.tls_name.clone());
    let tls = args.own_tls()?.unwrap_or_else(of_household);
    let listener = match bound {
        Some(listener) => listener,
        None => listen(args.api).await?,
    };
    let address = listener.local_addr().map_err(Failure::Runtime)?;
    let path = library.core().layout().socket();
    let local = socket::bind(&path).map_err(|source| Failure::Io {
        doing: "listen on",
        path,
        source,
    })?;

    let stop = CancellationToken::new();
    let trusted_proxies = args.trusted_proxy.clone();
    let network = router(library, Access::Network { trusted_proxies });
    let here = router(library, Access::Local);
    let mut listeners = JoinSet::new();
    listeners.spawn(serve::on_network(
        listener,
        Some(tls),
        network,
        stop.clone(),
    ));
    listeners.spawn(serve::on_socket(local, here, stop.clone()));
    let mut senders = JoinSet::new();
    senders.spawn(kinfolio_webhooks::deliver(library.clone()));
    if let Some(telemetry) = prepared.telemetry.clone() {
        senders.spawn(telemetry.send_all(library.clone()));
    }
    senders.spawn(kinfolio_http::phones::serve(library.clone()));
    kinfolio_library::watched::start(library.ingest());
    import::resume(library.ingest()).await?;
    library.start_backup();
    let mut warnings = Warnings::default();
    warnings.tell(library);
    tracing::info!(%address, device = %library.core().device(), "serving");
    announce(&format!(
        "ready api={address} peer={peer} device={}",
        library.core().device()
    ))?;

    tokio::select! {
        () = signals.received() => {}
        () = warnings.keep_telling(library) => {}
        ended = listeners.join_next() => tracing::error!(?ended, "a listener stopped"),
    }
    tracing::info!("ending");
    stop.cancel();
    // Event streams end when the library closes, not with their requests.
    library.core().tasks().closing().cancel();
    while listeners.join_next().await.is_some() {}
    while senders.join_next().await.is_some() {}
    Ok(())
}

/// How often to check for problems while something happens.
const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// How much longer to wait if nothing does.
const IDLE_INTERVAL: Duration = Duration::from_secs(10);

/// Problems of the bucket and the devices, this device first. Each is printed to stderr once while it lasts.
#[derive(Default)]
struct Warnings(BTreeSet<String>);

impl Warnings {
    fn tell(&mut self, library: &Library) {
        let bucket = backup::status(library.backup()).and_then(|bucket| Some(bucket.trouble?.text));
        // The next check reads the catalogue again.
        let devices = household::devices(library).unwrap_or_default();
        let devices: Vec<_> = devices.iter().map(MemberBody::new).collect();
        let here = household::status(library.core());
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
            let mut events = library.events();
            self.tell(library);
            // The bucket's problems cause no events.
            if backup::status(library.backup()).is_none() {
                let _ = tokio::time::timeout(IDLE_INTERVAL, events.recv()).await;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

pub(super) async fn listen(address: SocketAddr) -> Result<TcpListener> {
    let failed = |source| Failure::CannotListen {
        address: address.to_string(),
        option: "--api",
        source,
    };
    TcpListener::bind(address).await.map_err(failed)
}

/// Prints a line on stdout that is not from the log.
pub(super) fn announce(line: &str) -> Result<()> {
    let mut out = stdout();
    writeln!(out, "{line}")
        .and_then(|()| out.flush())
        .map_err(Failure::Print)
}
