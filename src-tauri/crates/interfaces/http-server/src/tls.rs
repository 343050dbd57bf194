//! TLS for the API, with a certificate from files or one that the household issues.

mod files;
mod household;
mod trust_check;

use std::io;
use std::net::IpAddr;
use std::path::PathBuf;
use std::sync::Arc;

use kinfolio_library::{Library, LibraryError};
use rustls::ServerConfig;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::Acceptor;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_rustls::LazyConfigAcceptor;
use tokio_rustls::server::TlsStream;

pub use household::{LocalName, forget_root, root_certificate, root_has_wrong_dates};
pub use trust_check::TrustCheck;

/// Why there is no certificate.
#[derive(Debug, thiserror::Error)]
pub enum TlsError {
    /// A file cannot be used.
    #[error(
        "cannot read a {what} from {path} ({detail}): give a PEM file that this account can read"
    )]
    Unreadable {
        /// What it should contain.
        what: &'static str,
        /// The file.
        path: PathBuf,
        /// The reason.
        detail: String,
    },
    /// The certificate is too old.
    #[error(
        "the certificate in {path} expired on {day}: renew it, or leave it out to use the household's"
    )]
    Expired {
        /// The file.
        path: PathBuf,
        /// Its last day.
        day: String,
    },
    /// Certificate and key do not work together.
    #[error(
        "the key does not fit the certificate ({0}): give the two files that were made together"
    )]
    Mismatch(#[from] rustls::Error),
    /// The household cannot issue a certificate.
    #[error("cannot make a certificate ({0}): give one with --tls-cert and --tls-key")]
    NotIssued(#[from] rcgen::Error),
    /// The household's key cannot be stored.
    #[error(transparent)]
    Library(#[from] LibraryError),
}

/// Where the certificate of a listener comes from.
pub struct Tls(Source);

enum Source {
    Files(files::Files),
    Household(household::Issuing, trust_check::Asking),
}

impl Tls {
    /// Uses a certificate chain and its key in PEM. They are read again when they change.
    ///
    /// # Errors
    /// They cannot be read, do not fit, or the certificate has expired.
    pub fn from_files(certificate: PathBuf, key: PathBuf) -> Result<Self, TlsError> {
        files::Files::read(certificate, key)
            .map(Source::Files)
            .map(Self)
    }

    /// Uses certificates of the household, for the name or address that a client asks for, and for `names`.
    #[must_use]
    pub fn of_household(library: Library, names: Vec<LocalName>) -> Self {
        let issuing = household::Issuing::new(library, names);
        Self(Source::Household(issuing, trust_check::Asking::default()))
    }

    /// Does the handshake on a connection that came from `client` to the address `local`.
    pub(crate) async fn accept<S: AsyncRead + AsyncWrite + Unpin>(
        &self,
        stream: S,
        client: IpAddr,
        local: IpAddr,
    ) -> io::Result<(TlsStream<S>, Option<TrustCheck>)> {
        let begun = LazyConfigAcceptor::new(Acceptor::default(), stream).await?;
        let (config, check) = match &self.0 {
            Source::Files(files) => (files.config(), None),
            Source::Household(issuing, asking) => {
                let asked = begun.client_hello().server_name().map(str::to_owned);
                let check = asking.connect(client);
                let config = issuing.config(asked.as_deref(), local, &check).await;
                let warn =
                    |error: &TlsError| tracing::warn!(%error, "a TLS connection was refused");
                (
                    config.inspect_err(warn).map_err(io::Error::other)?,
                    Some(check),
                )
            }
        };
        Ok((begun.into_stream(config).await?, check))
    }
}

fn config(
    chain: Vec<CertificateDer<'static>>,
    key: PrivateKeyDer<'static>,
) -> Result<Arc<ServerConfig>, TlsError> {
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let mut config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()?
        .with_no_client_auth()
        .with_single_cert(chain, key)?;
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(Arc::new(config))
}
