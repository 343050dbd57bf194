//! Finds out whether a browser trusts the household's root certificate, or has only been told to go on after a warning.
//!
//! A page cannot see the difference, and Firefox even lets it install a service worker in both cases. But a browser's
//! exception is for one certificate, and a device issues a new one each day. A phone that relied on its exception would
//! then show its stored photos for ever, without reaching a device and without a warning.
//!
//! So a client can ask for a new certificate on its next connection. Only a browser that trusts the root accepts that.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_environment::Deadline;
use parking_lot::Mutex;

/// A page that is closed during its check must not leave the new certificate to the next page that is opened.
const CONNECT_WITHIN: Duration = Duration::from_secs(3);

/// The clients whose next connection gets a new certificate.
#[derive(Clone, Default)]
pub(super) struct Asking(Arc<Mutex<HashMap<IpAddr, Deadline>>>);

impl Asking {
    /// Begins a connection of this client.
    pub(super) fn connect(&self, client: IpAddr) -> TrustCheck {
        let asked = self.0.lock().remove(&client);
        TrustCheck {
            asking: self.clone(),
            client,
            has_new_certificate: asked.is_some_and(|deadline| !deadline.has_passed()),
        }
    }
}

/// Is among the extensions of each request whose connection has a certificate of the household.
#[derive(Clone)]
pub struct TrustCheck {
    asking: Asking,
    client: IpAddr,
    has_new_certificate: bool,
}

impl TrustCheck {
    /// Whether no other connection has had the certificate of this one, so that no exception can be for it.
    #[must_use]
    pub fn has_new_certificate(&self) -> bool {
        self.has_new_certificate
    }

    /// Gives the next connection of this client a new certificate.
    pub fn ask_for_new_certificate(&self) {
        let mut asking = self.asking.0.lock();
        asking.retain(|_, deadline| !deadline.has_passed());
        asking.insert(self.client, Deadline::after(CONNECT_WITHIN));
    }
}
