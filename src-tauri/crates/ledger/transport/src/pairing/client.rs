//! The new device's side of the pairing calls.

use std::time::Duration;

use kinfolio_chain::DeviceId;
use tonic::{Code, Response, Status};

use super::{Commitment, Inviter, JoinRefused, JoinRequest, Meeting, Welcome};
use crate::address::Address;
use crate::convert::{DecodeError, pairing as convert};
use crate::dial::{self, DialError};
use crate::http2;
use crate::proto::pairing_client::PairingClient;
use crate::proto::{LookRequest, MeetRequest};
use crate::tls::{Alpn, Identity};

/// How long a household may take to add a new device, or to answer that the user has not confirmed
/// it yet.
const AGREEMENT_TIME_MAX: Duration = Duration::from_secs(60);

/// How long an answer may take for which no user and no other device is asked.
const ANSWER_TIME_MAX: Duration = Duration::from_secs(5);

/// Maximum size of a reply in bytes: a founding block, members, addresses.
const REPLY_BYTES_MAX: usize = 1 << 20;

/// Why a newcomer did not become a member.
#[derive(Debug, thiserror::Error)]
pub enum JoinError {
    /// The inviting device did not answer at any of its addresses.
    #[error("the inviting device cannot be reached: {}", dial::said(.0))]
    Unreachable(Vec<DialError>),
    /// It refused.
    #[error(transparent)]
    Refused(#[from] JoinRefused),
    /// It did not answer, or the connection broke. The new device may or may not be a member.
    #[error("the inviting device did not answer ({0}). Try again with the same invitation")]
    Broken(String),
    /// Its answer is invalid.
    #[error("the answer of the inviting device cannot be read: {0}")]
    Answer(#[from] DecodeError),
}

/// Asks `inviter`, and no other device, to join, at the first of `addresses` that works.
///
/// # Errors
/// [`JoinError`]. Unless it is `Broken`, the new device is not a member.
pub async fn join(
    identity: &Identity,
    inviter: DeviceId,
    addresses: &[Address],
    request: JoinRequest,
) -> Result<Welcome, JoinError> {
    let mut client = connect(identity, inviter, addresses).await?;
    let asked = client.join(convert::request_to_wire(request));
    Ok(convert::welcome(reply(AGREEMENT_TIME_MAX, asked).await?)?)
}

/// Asks a device whether it invites others nearby.
///
/// # Errors
/// It does not, or it cannot be reached.
pub async fn look(
    identity: &Identity,
    inviter: DeviceId,
    addresses: &[Address],
) -> Result<Inviter, JoinError> {
    let mut client = connect(identity, inviter, addresses).await?;
    Ok(convert::inviter(
        reply(ANSWER_TIME_MAX, client.look(LookRequest {})).await?,
    )?)
}

/// Sends a commitment to a device that invites others nearby.
///
/// # Errors
/// As [`look`].
pub async fn meet(
    identity: &Identity,
    inviter: DeviceId,
    addresses: &[Address],
    commitment: Commitment,
) -> Result<Meeting, JoinError> {
    let mut client = connect(identity, inviter, addresses).await?;
    let commitment = commitment.to_vec().into();
    Ok(convert::meeting(
        &reply(ANSWER_TIME_MAX, client.meet(MeetRequest { commitment })).await?,
    )?)
}

async fn connect(
    identity: &Identity,
    inviter: DeviceId,
    addresses: &[Address],
) -> Result<PairingClient<http2::Caller>, JoinError> {
    let tls = identity
        .client_config(inviter, Alpn::Links)
        .map_err(DialError::from);
    let tls = tls.map_err(|error| JoinError::Unreachable(vec![error]))?;
    let reached = http2::dial_any(addresses, &tls, http2::Window::Large).await;
    let (_, _, caller) = reached.map_err(JoinError::Unreachable)?;
    Ok(PairingClient::with_origin(caller, http2::origin())
        .max_decoding_message_size(REPLY_BYTES_MAX))
}

async fn reply<T>(
    time: Duration,
    asked: impl Future<Output = Result<Response<T>, Status>>,
) -> Result<T, JoinError> {
    match tokio::time::timeout(time, asked).await {
        Ok(Ok(reply)) => Ok(reply.into_inner()),
        Ok(Err(status)) => Err(refused(&status)),
        Err(_) => Err(JoinError::Broken("it took too long".to_owned())),
    }
}

fn refused(status: &Status) -> JoinError {
    let text = status.message().to_owned();
    match status.code() {
        Code::PermissionDenied => JoinRefused::NoInvitation.into(),
        Code::Unimplemented => JoinRefused::Version(text).into(),
        Code::AlreadyExists => JoinRefused::NameTaken(text).into(),
        Code::Aborted => JoinRefused::Declined(text).into(),
        Code::DeadlineExceeded => JoinRefused::Held(text).into(),
        Code::FailedPrecondition => JoinRefused::Spent(text).into(),
        // A broken connection has the code `Unavailable`, too, but also a source.
        Code::Unavailable if std::error::Error::source(status).is_none() => {
            JoinRefused::NotNow(text).into()
        }
        _ => JoinError::Broken(text),
    }
}
