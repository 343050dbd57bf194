//! Converts messages between a new device and the one that invited it, and addresses of devices.

use std::sync::Arc;

use kinfolio_chain::config::{MEMBERS_MAX, NAME_BYTES_MAX};
use kinfolio_chain::wire::{Reader, Writer};
use kinfolio_chain::{Configuration, DeviceId, InvitationId, RecoveryKey};

use super::{DecodeError, block, bytes, check_len, id};
use crate::contact::{ADDRESSES_MAX, Contact};
use crate::message::Protocol;
use crate::pairing::{Commitment, Inviter, JoinRequest, Meeting, Welcome};
use crate::proto;

/// Maximum length of the text of an address in bytes: a DNS name with its port.
const ADDRESS_BYTES_MAX: usize = 260;

pub(crate) fn contact_to_wire(contact: &Contact) -> proto::Contact {
    let addresses = contact.addresses.iter().take(ADDRESSES_MAX);
    proto::Contact {
        device: bytes(&contact.device.0),
        addresses: addresses.map(ToString::to_string).collect(),
    }
}

pub(crate) fn contacts(contacts: Vec<proto::Contact>) -> Result<Vec<Contact>, DecodeError> {
    check_len("the list of contacts", contacts.len(), MEMBERS_MAX)?;
    contacts.into_iter().map(contact).collect()
}

fn contact(contact: proto::Contact) -> Result<Contact, DecodeError> {
    check_len("the addresses", contact.addresses.len(), ADDRESSES_MAX)?;
    let device = DeviceId(id("the device", &contact.device)?);
    let address = |text: String| {
        check_len("an address", text.len(), ADDRESS_BYTES_MAX)?;
        text.parse().map_err(|_| DecodeError::Address(text))
    };
    let addresses = contact.addresses.into_iter().map(address);
    Ok(Contact {
        device,
        addresses: addresses.collect::<Result<_, _>>()?,
    })
}

pub(crate) fn request_to_wire(request: JoinRequest) -> proto::JoinRequest {
    proto::JoinRequest {
        version: request.protocol.0,
        invitation: bytes(&request.invitation.0),
        proof: bytes(&request.proof),
        name: request.name,
        unconfirmed: request.is_unconfirmed,
    }
}

pub(crate) fn request(request: proto::JoinRequest) -> Result<JoinRequest, DecodeError> {
    check_len("the name", request.name.len(), NAME_BYTES_MAX)?;
    Ok(JoinRequest {
        protocol: Protocol(request.version),
        invitation: InvitationId(id("the invitation", &request.invitation)?),
        proof: id("the proof", &request.proof)?,
        name: request.name,
        is_unconfirmed: request.unconfirmed,
    })
}

pub(crate) fn inviter(reply: proto::LookReply) -> Result<Inviter, DecodeError> {
    let proto::LookReply { household, name } = reply;
    check_len("the household's name", household.len(), NAME_BYTES_MAX)?;
    check_len("the name", name.len(), NAME_BYTES_MAX)?;
    Ok(Inviter { household, name })
}

pub(crate) fn commitment(request: &proto::MeetRequest) -> Result<Commitment, DecodeError> {
    id("the commitment", &request.commitment)
}

pub(crate) fn meeting_to_wire(meeting: &Meeting) -> proto::MeetReply {
    proto::MeetReply {
        invitation: bytes(&meeting.invitation.0),
        nonce: bytes(&meeting.nonce),
    }
}

pub(crate) fn meeting(reply: &proto::MeetReply) -> Result<Meeting, DecodeError> {
    Ok(Meeting {
        invitation: InvitationId(id("the invitation", &reply.invitation)?),
        nonce: id("the nonce", &reply.nonce)?,
    })
}

pub(crate) fn welcome_to_wire(welcome: &Welcome) -> proto::JoinReply {
    let mut members = Writer::new();
    welcome.members.encode(&mut members);
    proto::JoinReply {
        founding: welcome.founding.encode().into(),
        members: members.finish().into(),
        contacts: welcome.contacts.iter().map(contact_to_wire).collect(),
        votes: welcome.votes,
        height: welcome.height,
        recovery_key: bytes(welcome.recovery.as_bytes()),
    }
}

pub(crate) fn welcome(reply: proto::JoinReply) -> Result<Welcome, DecodeError> {
    let mut members = Reader::new(reply.members);
    let read = Configuration::decode(&mut members)?;
    members.end("the members")?;
    Ok(Welcome {
        founding: Arc::clone(&block(reply.founding)?),
        members: read,
        contacts: contacts(reply.contacts)?,
        votes: reply.votes,
        height: reply.height,
        recovery: RecoveryKey::from_bytes(&reply.recovery_key).ok_or(DecodeError::Length {
            what: "the recovery key",
            len: reply.recovery_key.len(),
            wanted: 32,
        })?,
    })
}
