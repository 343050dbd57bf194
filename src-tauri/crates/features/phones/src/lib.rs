//! Phones and apps that upload by themselves: the household's switch, the phones' tokens, the addresses at which they
//! reach the devices, and what they may ask. It knows none of their protocols.

pub mod app_list;
pub mod inbox;
pub mod uploads;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_access::{Access, Credential, Grant, Scope, TokenHash, secrets, tokens};
use kinfolio_catalog::settings::NamedToken;
use kinfolio_catalog::{FileHash, HistoryEntry, HistoryEvent, SenderId};
use kinfolio_core::Core;
use kinfolio_core::error::{Code, LibraryError, Result};
use kinfolio_ingest::Ingest;
use kinfolio_messages::Message;
use parking_lot::Mutex;
use tokio::time::sleep;

pub use kinfolio_core::household::settings::allows_phones as are_allowed;
pub use kinfolio_formats::endings::{MOVIES, PICTURES, RARE_MOVIES, RARE_PICTURES};

/// The names of the secrets with each device's addresses begin with this. They change too often for the ledger.
const ADDRESSES: &str = "phone-addresses/";

/// While the library changes all the time, the switch is looked at this often.
const LOOK_PAUSE: Duration = Duration::from_millis(200);

/// The handle of this feature in an open library. Clones share the state.
#[derive(Clone, derive_more::Deref)]
pub struct Phones {
    #[deref]
    core: Core,
    access: Access,
    ingest: Ingest,
    /// Where this device listens for phones, or why it cannot.
    listening: Arc<Mutex<Option<Result<SocketAddr, Message>>>>,
}

impl Phones {
    /// Creates the handle. The port for phones is opened by the crate `http`.
    pub fn new(core: Core, access: Access, ingest: Ingest) -> Self {
        Self {
            core,
            access,
            ingest,
            listening: Arc::default(),
        }
    }

    /// A handle that knows hidden photos, or does not.
    #[must_use]
    pub fn showing_hidden(&self, shows_hidden: bool) -> Self {
        Self {
            core: self.core.showing_hidden(shows_hidden),
            ..self.clone()
        }
    }
}

/// Why a phone is refused.
#[derive(Debug, thiserror::Error)]
pub enum PhoneError {
    /// The switch is off.
    #[error(
        "this household does not allow phones: switch that on in Kinfolio's settings, or with `kinfolio phones on`"
    )]
    Off,
    /// The token is for something else.
    #[error(
        "this token does not allow that: uploads need the scope phone or add, and tags need the scope add"
    )]
    Scope,
    /// The library failed.
    #[error(transparent)]
    Library(#[from] LibraryError),
}

impl PhoneError {
    /// The kind of error with its stable name.
    pub fn code(&self) -> Code {
        match self {
            Self::Off => Code::Forbidden("phones_off"),
            Self::Scope => Code::Forbidden("insufficient_scope"),
            Self::Library(error) => error.code(),
        }
    }
}

/// A phone or a program with a token.
#[derive(Clone, Copy, Debug)]
pub struct Sender {
    /// The same on all devices. The admin tokens of all devices count as one sender.
    pub id: SenderId,
    /// What it may do.
    pub scope: Scope,
}

impl Sender {
    /// The sender with this access.
    ///
    /// # Errors
    /// Phones are not allowed.
    pub fn of(phones: &Phones, grant: Grant) -> Result<Self, PhoneError> {
        are_allowed(phones)
            .then_some(Self {
                id: id_of(grant),
                scope: grant.scope,
            })
            .ok_or(PhoneError::Off)
    }

    /// Whether it may do what needs a scope.
    pub fn may(self, needed: Scope) -> bool {
        self.scope.allows(needed)
    }

    /// The same as an error.
    ///
    /// # Errors
    /// [`PhoneError::Scope`].
    pub fn expect(self, needed: Scope) -> Result<Self, PhoneError> {
        self.may(needed).then_some(self).ok_or(PhoneError::Scope)
    }

    /// The name of its token, or of the household for the admin.
    pub fn name(self, phones: &Phones) -> String {
        token(phones, self.id).map_or_else(|| phones.node().status().household, |token| token.name)
    }
}

/// The sender with this access, whether or not phones are allowed.
pub fn id_of(grant: Grant) -> SenderId {
    match grant.credential {
        Credential::Token(hash) => sender_id(&hash),
        Credential::AdminToken | Credential::Password(_) => SenderId([0; 8]),
    }
}

/// The name of the phone that made an entry in a photo's history. It is empty if that phone has been removed since.
pub fn name_in_history(phones: &Phones, photo: &FileHash, entry: &HistoryEntry) -> Option<String> {
    if matches!(entry.what, HistoryEvent::Added) {
        let uploader = token(phones, phones.view().uploader(photo).ok()??)?;
        return uploader.scope.is_phone().then_some(uploader.name);
    }
    let token = token(phones, entry.phone?);
    Some(token.map(|token| token.name).unwrap_or_default())
}

fn token(phones: &Phones, id: SenderId) -> Option<NamedToken> {
    let mut all = tokens::list(&phones.access).ok()?.into_iter();
    Some(all.find(|one| sender_id(&one.hash) == id)?.token)
}

fn sender_id(hash: &TokenHash) -> SenderId {
    SenderId(hash.first_chunk().copied().unwrap_or_default())
}

/// A connected phone.
#[derive(Clone, Debug)]
pub struct Phone {
    /// Its token.
    pub listed: tokens::Listed,
    /// When it last uploaded to any device, in Unix milliseconds.
    pub uploaded_ms: Option<i64>,
}

/// The household's phones by name.
///
/// # Errors
/// The catalogue cannot be read.
pub fn list(phones: &Phones) -> Result<Vec<Phone>> {
    let view = phones.projection().view();
    let tokens = tokens::list(&phones.access)?
        .into_iter()
        .filter(|listed| listed.token.scope.is_phone());
    tokens
        .map(|listed| {
            Ok(Phone {
                uploaded_ms: view.last_upload(sender_id(&listed.hash))?,
                listed,
            })
        })
        .collect()
}

/// Waits until phones are allowed, or until they are not.
pub async fn wait_until_allowed(phones: &Phones, wanted: bool) {
    let mut shown = phones.projection().watch_shown();
    while are_allowed(phones) != wanted && shown.changed().await.is_ok() {
        sleep(LOOK_PAUSE).await;
    }
}

/// The name that all devices of the household answer to in their network.
pub fn host_name(core: &Core) -> String {
    let id = core.node().status().household_id.to_string();
    format!("kinfolio-{}.local", &id[..6])
}

/// The free and the total bytes of the library's disk; 0 if they are unknown.
pub fn disk_space(core: &Core) -> (u64, u64) {
    fs4::statvfs(core.layout().root())
        .map_or((0, 0), |disk| (disk.available_space(), disk.total_space()))
}

/// Where this device listens for phones, or why it cannot; `None` if it does not try.
pub fn listening(phones: &Phones) -> Option<Result<SocketAddr, Message>> {
    phones.listening.lock().clone()
}

/// Records the result for [`listening`].
pub fn set_listening(phones: &Phones, result: Option<Result<SocketAddr, Message>>) {
    *phones.listening.lock() = result;
}

/// Tells the other devices at which addresses phones reach this one, if these have changed.
///
/// # Errors
/// They cannot be stored.
pub async fn publish_addresses(phones: &Phones, addresses: &[SocketAddr]) -> Result<()> {
    let name = format!("{ADDRESSES}{}", phones.device());
    let value = serde_json::to_string(addresses).ok();
    if secrets::get(&phones.access, &name).map(|secret| secret.value) == value {
        Ok(())
    } else {
        secrets::set(&phones.access, &name, value).await
    }
}

/// The addresses at which this device listens for phones now.
pub fn own_addresses(phones: &Phones) -> Vec<SocketAddr> {
    let published = secrets::get(&phones.access, &format!("{ADDRESSES}{}", phones.device()));
    let is_listening = matches!(listening(phones), Some(Ok(_)));
    let text = published
        .filter(|_| is_listening)
        .map(|secret| secret.value);
    serde_json::from_str(&text.unwrap_or_default()).unwrap_or_default()
}

/// The last known addresses of the household's devices, each with the device's name. This device comes first.
pub fn addresses(phones: &Phones) -> Vec<(String, SocketAddr)> {
    let known = secrets::all(&phones.access, ADDRESSES);
    let mut members = phones.node().status().members;
    members.sort_by_key(|member| member.id != phones.device());
    let of_member = members.into_iter().flat_map(|member| {
        let text = known
            .get(&member.id.to_string())
            .map_or("", |secret| &secret.value);
        let addresses: Vec<SocketAddr> = serde_json::from_str(text).unwrap_or_default();
        addresses
            .into_iter()
            .map(move |address| (member.name.clone(), address))
    });
    of_member.collect()
}
