//! The options with which a node connects to its peers, and the code that starts the transport's listener and dialers
//! for `Network`.

use std::collections::BTreeSet;
use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_chain::DeviceId;
use kinfolio_transport::{
    Address, Dialer, Entries, Entry, EntryOptions, FileConnections, FileOptions, Identity,
    LinkEvent, Replies, Server, Token,
};
use parking_lot::RwLock;
use tokio::sync::mpsc;
use tokio_util::sync::{CancellationToken, DropGuard};

use super::IncomingEntries;
use super::admission::{KnownDevices, admission};
use crate::error::NodeError;
use crate::pairing::PairingListener;

/// The network options of a node.
#[derive(Debug, Default)]
pub struct NetworkOptions {
    /// The socket on which the node listens for other devices. `None`: it does not listen before
    /// [`Node::listen`](crate::Node::listen).
    pub listener: Option<TcpListener>,
    /// Addresses at which the others reach that socket, in addition to those of this machine: that of a router that
    /// forwards the port, or a DNS name.
    pub advertised: Vec<Address>,
    /// Addresses of other devices, in addition to those that they report.
    pub peers: Vec<(DeviceId, Vec<SocketAddr>)>,
    /// Members that are [banned](crate::Node::ban) from the start.
    pub banned: BTreeSet<DeviceId>,
    /// Exchanges files with the other devices, if set.
    pub files: Option<FileOptions>,
    /// The folder outside the library with the marks that distinguish a restart from a library that was copied or put
    /// back. `None`: nothing is checked or saved.
    pub folder_marks: Option<PathBuf>,
    /// Whether opening fails if the node cannot write into `folder_marks`. Otherwise the node only warns.
    pub requires_folder_marks: bool,
    /// The token that programs need to add entries over the network. `None`: no program may.
    pub token: Option<Token>,
}

/// Passes the entries of programs to the event loop.
#[derive(Clone, Debug)]
pub(super) struct EntryQueue(pub(super) mpsc::UnboundedSender<IncomingEntries>);

impl Entries for EntryQueue {
    fn append_many(&self, entries: Vec<Entry>, replies: &Replies) {
        // A closed node answers nothing more, and its streams end with it.
        drop(self.0.send((entries, replies.clone())));
    }
}

/// State that the listener and the dialers share.
pub(super) struct ListenerContext {
    pub(super) identity: Arc<Identity>,
    pub(super) event_sender: mpsc::Sender<LinkEvent>,
    pub(super) entries: Arc<EntryQueue>,
    pub(super) files: Option<Arc<FileConnections>>,
    pub(super) token: Option<Token>,
    pub(super) pairing_listener: Arc<PairingListener>,
}

impl ListenerContext {
    /// Starts a task on the current runtime that keeps a connection to `device` open, until the result is dropped.
    pub(super) fn dial(&self, device: DeviceId, addresses: Vec<Address>) -> Dialer {
        let identity = Arc::clone(&self.identity);
        Dialer::spawn(identity, device, addresses, self.event_sender.clone())
    }

    /// Listens on the current runtime until the guard is dropped.
    pub(super) fn listen(
        &self,
        root: &Path,
        listener: TcpListener,
        known: &Arc<RwLock<KnownDevices>>,
    ) -> Result<(SocketAddr, DropGuard), NodeError> {
        let failed = |source| NodeError::Io {
            doing: "could not listen for the other devices of",
            path: root.to_path_buf(),
            source,
        };
        let local = listener.local_addr().map_err(failed)?;
        let listener =
            kinfolio_environment::net::TcpListener::from_std(listener).map_err(failed)?;
        let server = Server {
            identity: Arc::clone(&self.identity),
            members: admission(known),
            events: self.event_sender.clone(),
            entries: self.token.as_ref().map(|token| EntryOptions {
                entries: Arc::<EntryQueue>::clone(&self.entries),
                token: token.clone(),
            }),
            files: self.files.clone(),
            pairings: Some(Arc::<PairingListener>::clone(&self.pairing_listener)),
        };
        let stop = CancellationToken::new();
        let guard = stop.clone().drop_guard();
        tokio::spawn(async move {
            if let Err(error) = server.serve(listener, stop).await {
                tracing::error!(%error, "cannot listen for other devices");
            }
        });
        Ok((local, guard))
    }
}
