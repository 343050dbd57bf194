//! The client for files.

use std::io;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{StreamExt, TryStreamExt};
use kinfolio_chain::DeviceId;
use tonic::{Code, Status};

use super::{FileRef, Inspected, OpenedFile, Priority};
use crate::address::Address;
use crate::convert::files as convert;
use crate::dial::{self, DialError};
use crate::http2::{self, Caller, Window};
use crate::proto::files_client::FilesClient;
use crate::tls::{Alpn, Identity};

/// Maximum size of one piece of a file in bytes.
const PIECE_BYTES_MAX: usize = 4 << 20;

/// Why a file could not be fetched.
#[derive(Debug, thiserror::Error)]
pub enum FetchError {
    /// The device cannot be reached.
    #[error("the device cannot be reached: {}", dial::said(.0))]
    Unreachable(Vec<DialError>),
    /// The device does not have the file.
    #[error("the device does not have the file")]
    NotThere,
    /// A person has paused copying.
    #[error("copying is paused")]
    Paused,
    /// The device refused the request, or the connection broke.
    #[error("the file could not be fetched: {0}")]
    Broken(String),
}

/// A connection to one device for files. It may transfer several at the same time.
#[derive(Clone, Debug)]
pub struct FileClient {
    caller: Caller,
    priority: Priority,
}

impl FileClient {
    /// Connects to `device`, and to no other, at the first of `addresses` that works.
    ///
    /// # Errors
    /// [`FetchError::Unreachable`].
    pub async fn connect(
        identity: &Identity,
        device: DeviceId,
        addresses: &[Address],
    ) -> Result<Self, FetchError> {
        let dialled =
            Self::dial(identity, device, addresses, Priority::Normal, Window::Large).await;
        dialled.map_err(FetchError::Unreachable)
    }

    pub(super) async fn dial(
        identity: &Identity,
        device: DeviceId,
        addresses: &[Address],
        priority: Priority,
        window: Window,
    ) -> Result<Self, Vec<DialError>> {
        let tls = identity.client_config(device, Alpn::Files);
        let tls = tls.map_err(|error| vec![DialError::from(error)])?;
        let (_, _, caller) = http2::dial_any(addresses, &tls, window).await?;
        Ok(Self::new(caller, priority))
    }

    pub(super) fn new(caller: Caller, priority: Priority) -> Self {
        Self { caller, priority }
    }

    pub(super) fn is_closed(&self) -> bool {
        self.caller.is_closed()
    }

    fn calls(&self) -> FilesClient<Caller> {
        FilesClient::with_origin(self.caller.clone(), http2::origin())
            .max_decoding_message_size(PIECE_BYTES_MAX)
    }

    /// Asks the device to hash these files, at most [`INSPECTED_MAX`](super::INSPECTED_MAX) of
    /// them.
    ///
    /// # Errors
    /// [`FetchError`]. Reading the answers may still fail.
    pub async fn inspect(
        &self,
        ids: &[[u8; 32]],
    ) -> Result<BoxStream<'static, Result<Inspected, FetchError>>, FetchError> {
        let answered = self.calls().inspect(convert::inspect(ids)).await;
        let replies = answered.map_err(|status| failed(&status))?.into_inner();
        let answers = replies.map(|reply| {
            let reply = reply.map_err(|status| failed(&status))?;
            convert::inspected(&reply).map_err(|error| FetchError::Broken(error.to_string()))
        });
        Ok(answers.boxed())
    }

    /// Opens a file at `offset`, in bytes.
    ///
    /// # Errors
    /// [`FetchError`]. Reading the pieces may still fail.
    pub async fn fetch(&self, file: FileRef, offset: u64) -> Result<OpenedFile, FetchError> {
        let request = convert::request(file, offset, self.priority);
        let answered = self.calls().fetch(request).await;
        let mut replies = answered.map_err(|status| failed(&status))?.into_inner();
        let first = replies.message().await.map_err(|status| failed(&status))?;
        let first = first.ok_or_else(|| FetchError::Broken("it has no beginning".to_owned()))?;
        let data = std::iter::once(Ok(first.data))
            .filter(|data| data.as_ref().is_ok_and(|data: &Bytes| !data.is_empty()));
        let rest = replies.map_ok(|reply| reply.data);
        let rest = rest.map_err(|status| io::Error::other(status.message().to_owned()));
        Ok(OpenedFile {
            size: first.size,
            pieces: futures_util::stream::iter(data).chain(rest).boxed(),
        })
    }
}

fn failed(status: &Status) -> FetchError {
    match status.code() {
        Code::NotFound => FetchError::NotThere,
        Code::FailedPrecondition => FetchError::Paused,
        _ => FetchError::Broken(status.message().to_owned()),
    }
}
