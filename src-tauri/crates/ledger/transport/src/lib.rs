//! Links between the devices of a household, and the interface for programs that only write
//! entries.
//!
//! Turns sockets into [`LinkEvent`]s and [`LinkSender`]s: TLS in which a device is identified by
//! its key, gRPC streams with many messages per frame, and limits on all resources that a peer can
//! use. This crate does not know the purpose of a message. It never votes, never applies a block,
//! and stores nothing on disk.

mod address;
mod coalesce;
mod contact;
mod convert;
mod dial;
mod entry;
mod files;
mod http2;
mod in_transit;
mod link;
mod links;
mod message;
mod outbox;
mod pairing;
mod proto;
mod serve;
mod silence;
mod tls;
mod traffic;

pub use address::{Address, HostName, ParseAddressError};
pub use contact::{ADDRESSES_MAX, Condition, Contact};
pub use convert::{DecodeError, EncodeError, Encoded, MESSAGE_BYTES_MAX};
pub use dial::{DialError, Dialer};
pub use entry::client::{EntryClient, EntryReceipts, EntrySender, EntryStreamError};
pub use entry::{
    ENTRIES_UNANSWERED_MAX, ENTRY_BYTES_MAX, Entries, Entry, EntryOptions, EntryReceipt,
    EntryRefused, Replies, Token,
};
pub use files::client::{FetchError, FileClient};
pub use files::connections::FileConnections;
pub use files::{
    FileOptions, FileRef, FileRefused, Files, INSPECTED_MAX, Inspected, OpenedFile, Priority,
};
pub use link::{LinkEvent, LinkId, RejectReason};
pub use links::Links;
pub use message::{Hello, Ledger, Mismatch, PeerMessage, Protocol, RefusalCode, Sighting};
pub use outbox::{DownReason, LinkSender, OUTBOX_BYTES_MAX, SendError};
pub use pairing::client::{JoinError, join, look, meet};
pub use pairing::{
    Commitment, Inviter, JoinRefused, JoinRequest, Meeting, Nonce, Pairings, Proof, Welcome,
};
pub use serve::{MemberState, Members, Server};
pub use tls::{Identity, IdentityError};
pub use traffic::{Traffic, TrafficState};

#[cfg(test)]
mod tests;
