//! Certificates that the household issues itself.
//!
//! It has one root certificate, whose key is among its secrets. People install that in their browsers, so it is valid
//! only for names and addresses of home networks. Some Android apps ignore that limit, so the page that offers the
//! certificate says what its key can do.
//!
//! No clock ever replaces the root: its dates are fixed. A root of 088a1b0 has dates from the clock. While those do not
//! fit, it is handed out with fixed dates and the same key, so that both forms stay trusted. The settings for
//! phones then say that they must install it again. After a wrong clock, phones connect as soon as it is set.

use std::collections::HashMap;
use std::net::IpAddr;
use std::str::FromStr;
use std::sync::Arc;

use base64::prelude::{BASE64_STANDARD, Engine};
use ipnet::IpNet;
use jiff::tz::Offset;
use jiff::{SignedDuration, Timestamp};
use kinfolio_environment::PerProcess;
use kinfolio_environment::now_ms;
use kinfolio_library::{Library, LibraryError, secrets, wrong_clock};
use parking_lot::Mutex;
use rcgen::{
    BasicConstraints, CertificateParams, CidrSubnet, DistinguishedName, DnType,
    ExtendedKeyUsagePurpose, GeneralSubtree, IsCa, Issuer, KeyPair, KeyUsagePurpose,
    NameConstraints,
};
use rustls::ServerConfig;
use rustls::pki_types::PrivatePkcs8KeyDer;
use serde::{Deserialize, Serialize};

use super::{TlsError, TrustCheck};

const DOMAINS: [&str; 7] = [
    "localhost",
    "local",
    "lan",
    "home",
    "home.arpa",
    "internal",
    "fritz.box",
];
const NETWORKS: [&str; 7] = [
    "127.0.0.0/8",
    "10.0.0.0/8",
    "172.16.0.0/12",
    "192.168.0.0/16",
    "100.64.0.0/10",
    "::1/128",
    "fc00::/7",
];

const ROOT_YEARS: (i32, i32) = (2020, 2120);
/// For how long 088a1b0 made a root valid.
const DATED_ROOT_DAYS: i64 = 20 * 365;
const DEVICE_DAYS: i64 = 90;
const DAY_MS: i64 = 86_400_000;
/// Certificates that are kept for further connections.
const KEPT_MAX: usize = 64;

/// Locked while a root is made, so that this process makes only one.
static MAKING: PerProcess<tokio::sync::Mutex<()>> = PerProcess::new(|| tokio::sync::Mutex::new(()));

/// A name or address for which the household can issue a certificate.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LocalName(String);

/// The name is not one of a home network.
#[derive(Debug, thiserror::Error)]
#[error(
    "the household's certificates are only for private IP addresses and names that end in .{}: for others, use \
    --tls-cert",
    DOMAINS.join(", .")
)]
pub struct NotLocalError;

impl FromStr for LocalName {
    type Err = NotLocalError;

    fn from_str(text: &str) -> Result<Self, NotLocalError> {
        let name = text.trim().to_ascii_lowercase();
        let is_local = match name.parse::<IpAddr>() {
            Ok(address) => networks().any(|network| network.contains(&address)),
            Err(_) => {
                let is_in =
                    |domain: &&str| name == *domain || name.ends_with(&format!(".{domain}"));
                rustls::pki_types::DnsName::try_from(name.as_str()).is_ok()
                    && DOMAINS.iter().any(is_in)
            }
        };
        is_local.then_some(Self(name)).ok_or(NotLocalError)
    }
}

fn networks() -> impl Iterator<Item = IpNet> {
    NETWORKS.iter().filter_map(|network| network.parse().ok())
}

/// The root as the secrets have it; certificate and key are DER in base64.
#[derive(Serialize, Deserialize)]
struct Root {
    name: String,
    certificate: String,
    key: String,
    #[serde(default)]
    has_fixed_dates: bool,
    #[serde(skip)]
    written_ms: i64,
}

impl Root {
    /// Devices that have not met can each make a root; the oldest counts.
    fn oldest(library: &Library) -> Option<Self> {
        let all = secrets::all(library.access(), secrets::CERTIFICATES).into_values();
        let roots = all.filter_map(|secret| {
            Some(Self {
                written_ms: secret.written_ms,
                ..serde_json::from_str(&secret.value).ok()?
            })
        });
        // A device whose clock has jumped back must not take the place of the oldest.
        roots.min_by_key(|root| {
            (
                root.has_fixed_dates && wrong_clock::is_impossible(root.written_ms),
                root.written_ms,
            )
        })
    }

    fn has_wrong_dates(&self) -> bool {
        let days = now_ms() / DAY_MS - self.written_ms / DAY_MS;
        !self.has_fixed_dates && !(-1..DATED_ROOT_DAYS).contains(&days)
    }

    fn key(&self) -> Result<KeyPair, rcgen::Error> {
        KeyPair::try_from(BASE64_STANDARD.decode(&self.key).unwrap_or_default())
    }

    async fn get(library: &Library) -> Result<Self, TlsError> {
        let _making = MAKING.lock().await;
        if let Some(root) = Self::oldest(library) {
            return Ok(root);
        }
        let id = hex::encode(kinfolio_environment::random::<4>());
        let name = format!("Kinfolio household {id}");
        let key = KeyPair::generate()?;
        let root = Self {
            certificate: sign_root(&name, &key)?,
            has_fixed_dates: true,
            written_ms: now_ms(),
            key: BASE64_STANDARD.encode(key.serialize_der()),
            name,
        };
        secrets::set(
            library.access(),
            &format!("{}{id}", secrets::CERTIFICATES),
            serde_json::to_string(&root).ok(),
        )
        .await?;
        Ok(root)
    }

    fn issue(&self, names: &[LocalName]) -> Result<Arc<ServerConfig>, TlsError> {
        let names: Vec<String> = names.iter().map(|name| name.0.clone()).collect();
        let mut params = named(CertificateParams::new(names)?, "Kinfolio device");
        let after = |days: i64| {
            let then =
                kinfolio_environment::now().saturating_add(SignedDuration::from_hours(days * 24));
            let day = Offset::UTC
                .to_datetime(then.unwrap_or(Timestamp::MAX))
                .date();
            rcgen::date_time_ymd(
                day.year().into(),
                day.month().unsigned_abs(),
                day.day().unsigned_abs(),
            )
        };
        // It is valid from yesterday, because clocks differ.
        (params.not_before, params.not_after) = (after(-1), after(DEVICE_DAYS));
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
        params.use_authority_key_identifier_extension = true;
        let key = KeyPair::generate()?;
        let certificate =
            params.signed_by(&key, &Issuer::new(root_params(&self.name), self.key()?))?;
        super::config(
            vec![certificate.into()],
            PrivatePkcs8KeyDer::from(key.serialize_der()).into(),
        )
    }
}

fn root_params(name: &str) -> CertificateParams {
    let domains = DOMAINS.map(|domain| GeneralSubtree::DnsName(domain.to_owned()));
    let networks = networks()
        .map(|network| CidrSubnet::from_addr_prefix(network.addr(), network.prefix_len()));
    let mut params = named(CertificateParams::default(), name);
    params.not_before = rcgen::date_time_ymd(ROOT_YEARS.0, 1, 1);
    params.not_after = rcgen::date_time_ymd(ROOT_YEARS.1, 1, 1);
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    params.name_constraints = Some(NameConstraints {
        permitted_subtrees: domains
            .into_iter()
            .chain(networks.map(GeneralSubtree::IpAddress))
            .collect(),
        excluded_subtrees: Vec::new(),
    });
    params
}

/// A root certificate as DER in base64.
fn sign_root(name: &str, key: &KeyPair) -> Result<String, rcgen::Error> {
    let mut params = root_params(name);
    // Firefox refuses two certificates with one issuer and number.
    params.serial_number = Some(u64::from_be_bytes(kinfolio_environment::random()).into());
    Ok(BASE64_STANDARD.encode(params.self_signed(key)?.der()))
}

/// Whether the root that phones may have installed is not valid by this device's clock.
pub fn root_has_wrong_dates(library: &Library) -> bool {
    Root::oldest(library).is_some_and(|root| root.has_wrong_dates())
}

fn named(mut params: CertificateParams, name: &str) -> CertificateParams {
    params.distinguished_name = DistinguishedName::new();
    params.distinguished_name.push(DnType::CommonName, name);
    params
}

/// The household's root certificate in PEM. It is made if there is none yet.
pub async fn root_certificate(library: &Library) -> Result<String, TlsError> {
    let root = Root::get(library).await?;
    let certificate = if root.has_wrong_dates() {
        sign_root(&root.name, &root.key()?)?
    } else {
        root.certificate
    };
    let lines: Vec<_> = certificate
        .as_bytes()
        .chunks(64)
        .map(String::from_utf8_lossy)
        .collect();
    Ok(format!(
        "-----BEGIN CERTIFICATE-----\n{}\n-----END CERTIFICATE-----\n",
        lines.join("\n")
    ))
}

/// Deletes the household's root certificate. The next client gets a new one.
pub async fn forget_root(library: &Library) -> Result<(), LibraryError> {
    let _making = MAKING.lock().await;
    secrets::remove_all(library.access(), secrets::CERTIFICATES).await
}

/// The name of a root, and the names in a certificate that it has issued.
type Issued = (String, Vec<LocalName>);

/// Issues this device's certificates when clients ask for them.
pub(super) struct Issuing {
    library: Library,
    names: Vec<LocalName>,
    /// Each with its day. They are issued again on any other day, also if the clock was set.
    kept: Mutex<HashMap<Issued, (i64, Arc<ServerConfig>)>>,
}

impl Issuing {
    pub(super) fn new(library: Library, names: Vec<LocalName>) -> Self {
        let kept = Mutex::default();
        Self {
            library,
            names,
            kept,
        }
    }

    /// Clients say which name they expect, but not which address.
    pub(super) async fn config(
        &self,
        asked: Option<&str>,
        local: IpAddr,
        check: &TrustCheck,
    ) -> Result<Arc<ServerConfig>, TlsError> {
        let root = Root::get(&self.library).await?;
        let local = local.to_canonical().to_string();
        let names = ["localhost", &local].into_iter().chain(asked);
        let names = names
            .filter_map(|name| name.parse().ok())
            .chain(self.names.iter().cloned());
        let key = (root.name.clone(), names.collect::<Vec<_>>());
        if check.has_new_certificate() {
            return root.issue(&key.1);
        }
        let mut kept = self.kept.lock();
        let today = now_ms() / DAY_MS;
        kept.retain(|_, (day, _)| *day == today);
        if let Some((_, config)) = kept.get(&key) {
            return Ok(Arc::clone(config));
        }
        if kept.len() >= KEPT_MAX {
            kept.clear();
        }
        let config = root.issue(&key.1)?;
        kept.insert(key, (today, Arc::clone(&config)));
        Ok(config)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn certificates_are_only_for_home_networks() {
        for local in [
            "localhost",
            "NAS.local",
            "pc.fritz.box",
            "192.168.1.5",
            "100.100.1.1",
            "fd00::1",
        ] {
            assert!(local.parse::<LocalName>().is_ok(), "{local}");
        }
        for other in [
            "example.org",
            "milan",
            "a b.lan",
            "192.0.2.1",
            "2001:db8::1",
            "",
        ] {
            assert!(other.parse::<LocalName>().is_err(), "{other}");
        }
    }
}
