//! The server of the pairing calls.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use ed25519_dalek::VerifyingKey;
use kinfolio_chain::config::device_id;
use tonic::{Request, Response, Status};

use super::{Inviter, JoinRefused, Pairings};
use crate::convert::pairing as convert;
use crate::link::RejectReason;
use crate::proto;
use crate::serve::Caller;

/// Maximum size of a request in bytes.
pub(crate) const REQUEST_BYTES_MAX: usize = 1024;

/// Handles the pairing calls of one connection.
pub(crate) struct PairingService {
    pub(crate) pairings: Arc<dyn Pairings>,
    pub(crate) caller: Caller,
}

impl PairingService {
    fn key(&self) -> Result<VerifyingKey, Status> {
        self.caller.key.ok_or_else(|| {
            self.caller.reject(RejectReason::NoCertificate);
            Status::unauthenticated(RejectReason::NoCertificate.to_string())
        })
    }
}

/// A new device asks all devices in its network, so this is no reason to warn of a stranger.
fn not_inviting() -> Status {
    Status::permission_denied(JoinRefused::NoInvitation.to_string())
}

#[tonic::async_trait]
impl proto::pairing_server::Pairing for PairingService {
    async fn look(
        &self,
        _: Request<proto::LookRequest>,
    ) -> Result<Response<proto::LookReply>, Status> {
        let Inviter { household, name } = self.pairings.look().ok_or_else(not_inviting)?;
        Ok(Response::new(proto::LookReply { household, name }))
    }

    async fn meet(
        &self,
        request: Request<proto::MeetRequest>,
    ) -> Result<Response<proto::MeetReply>, Status> {
        let newcomer = device_id(&self.key()?);
        let commitment = convert::commitment(request.get_ref());
        let commitment = commitment.map_err(|error| Status::invalid_argument(error.to_string()))?;
        let meeting = self
            .pairings
            .meet(newcomer, commitment)
            .ok_or_else(not_inviting)?;
        Ok(Response::new(convert::meeting_to_wire(&meeting)))
    }

    async fn join(
        &self,
        request: Request<proto::JoinRequest>,
    ) -> Result<Response<proto::JoinReply>, Status> {
        let key = self.key()?;
        let request = convert::request(request.into_inner()).map_err(|error| {
            let text = error.to_string();
            self.caller.reject(RejectReason::Uninvited(text.clone()));
            Status::invalid_argument(text)
        })?;
        let known = self.caller.known.clone();
        let proven = Box::new(move || known.store(true, Ordering::Relaxed));
        match self.pairings.join(key, request, proven).await {
            Ok(welcome) => Ok(Response::new(convert::welcome_to_wire(&welcome))),
            Err(refused) => {
                let text = refused.to_string();
                if !matches!(refused, JoinRefused::Held(_)) {
                    self.caller.reject(RejectReason::Uninvited(text.clone()));
                }
                Err(match refused {
                    JoinRefused::NoInvitation => Status::permission_denied(text),
                    JoinRefused::Version(_) => Status::unimplemented(text),
                    JoinRefused::Spent(_) => Status::failed_precondition(text),
                    JoinRefused::Declined(_) => Status::aborted(text),
                    JoinRefused::Held(_) => Status::deadline_exceeded(text),
                    JoinRefused::NameTaken(_) => Status::already_exists(text),
                    JoinRefused::NotNow(_) => Status::unavailable(text),
                })
            }
        }
    }
}
