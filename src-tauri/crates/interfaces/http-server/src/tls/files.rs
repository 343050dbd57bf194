//! A certificate that the operator gives in files, and renews there.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::SystemTime;

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use kinfolio_monitoring::metrics::COUNTERS;
use parking_lot::Mutex;
use rustls::ServerConfig;
use rustls::pki_types::pem::{self, PemObject};
use rustls::pki_types::{CertificateDer, PrivateKeyDer};

use super::TlsError;

pub(super) struct Files {
    certificate: PathBuf,
    key: PathBuf,
    loaded: Mutex<Loaded>,
}

struct Loaded {
    /// When the two files were modified, as last seen.
    modified: [Option<SystemTime>; 2],
    config: Arc<ServerConfig>,
    /// When the certificate expires; `None` once that was logged.
    end: Option<Timestamp>,
}

impl Files {
    pub(super) fn read(certificate: PathBuf, key: PathBuf) -> Result<Self, TlsError> {
        let loaded = Mutex::new(load(&certificate, &key)?);
        Ok(Self {
            certificate,
            key,
            loaded,
        })
    }

    /// The latest certificate that could be used.
    pub(super) fn config(&self) -> Arc<ServerConfig> {
        let mut loaded = self.loaded.lock();
        let modified = modified(&self.certificate, &self.key);
        if loaded.modified != modified {
            loaded.modified = modified;
            match load(&self.certificate, &self.key) {
                Ok(renewed) => *loaded = renewed,
                Err(error) => tracing::warn!(%error, "the changed certificate is not used"),
            }
        }
        if let Some(end) = loaded.end.take_if(|end| *end < kinfolio_environment::now()) {
            tracing::error!("{}", expired(&self.certificate, end));
        }
        Arc::clone(&loaded.config)
    }
}

fn modified(certificate: &Path, key: &Path) -> [Option<SystemTime>; 2] {
    [certificate, key].map(|path| path.metadata().and_then(|file| file.modified()).ok())
}

fn load(certificate: &Path, key: &Path) -> Result<Loaded, TlsError> {
    let modified = modified(certificate, key);
    let unreadable = |what, path: &Path, error: pem::Error| TlsError::Unreadable {
        what,
        path: path.to_owned(),
        detail: error.to_string(),
    };
    let chain =
        CertificateDer::pem_file_iter(certificate).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let chain = chain.and_then(|chain| {
        let end = chain.first().and_then(|first| expiry(first));
        Ok((end.ok_or(pem::Error::NoItemsFound)?, chain))
    });
    let (end, chain) = chain.map_err(|error| unreadable("certificate", certificate, error))?;
    if end < kinfolio_environment::now() {
        return Err(expired(certificate, end));
    }
    let key =
        PrivateKeyDer::from_pem_file(key).map_err(|error| unreadable("private key", key, error))?;
    let config = super::config(chain, key)?;
    COUNTERS
        .certificate_end
        .store(end.as_second(), Ordering::Relaxed);
    Ok(Loaded {
        modified,
        config,
        end: Some(end),
    })
}

fn expired(path: &Path, end: Timestamp) -> TlsError {
    TlsError::Expired {
        path: path.to_owned(),
        day: end.strftime("%Y-%m-%d").to_string(),
    }
}

/// `notAfter` of a certificate (RFC 5280, 4.1).
fn expiry(certificate: &[u8]) -> Option<Timestamp> {
    fn whole(item: yasna::BERReader<'_, '_>) -> yasna::ASN1Result<Vec<u8>> {
        item.read_der()
    }
    let items = |der: &[u8]| yasna::parse_der(der, |list| list.collect_sequence_of(whole)).ok();
    let signed = items(items(certificate)?.first()?)?;
    // Serial number, algorithm and issuer come first, and before them the version unless it is the first.
    let has_version = signed.first()?.starts_with(&[0xA0]);
    let validity = items(signed.get(3 + usize::from(has_version))?)?;
    let text = std::str::from_utf8(validity.get(1)?.get(2..)?).ok()?;
    let century = match text.len() {
        13 if text < "50" => "20",
        13 => "19",
        _ => "",
    };
    let time = DateTime::strptime("%Y%m%d%H%M%SZ", format!("{century}{text}")).ok()?;
    Some(Offset::UTC.to_timestamp(time).unwrap_or(Timestamp::MAX))
}
