//! The two kinds of [`Source`] for a model's files: a publisher's server, and another device of the household. This
//! module opens a stream from either, and has [`serve_model`], which sends files to other devices. It checks no hashes.
//! [`Partial`](super::partial::Partial) does that.

use std::io::{self, SeekFrom};
use std::sync::Arc;

use bytes::Bytes;
use futures_util::stream::{self, BoxStream};
use futures_util::{StreamExt, TryStreamExt};
use kinfolio_core::household::peers::FileKind;
use kinfolio_core::outgoing::{client_builder, reason};
use kinfolio_node::{DeviceId, FetchError, FileRefused, OpenedFile, Priority};
use kinfolio_vision::published::{self, Published};
use reqwest::StatusCode;
use reqwest::header::{CONTENT_RANGE, RANGE};
use tokio::io::AsyncSeekExt;
use tokio_util::io::ReaderStream;

use crate::{Recognizer, State};

/// The environment variable with the address of a server that replaces the publishers' servers. That server must have
/// their files under the same paths.
const MIRROR: &str = "KINFOLIO_MODEL_MIRROR";
/// How many bytes [`serve_model`] reads and sends at a time.
const PIECE_BYTES: usize = 256 << 10;

/// The offset in the file at which a stream begins, and the stream. The offset is 0 if a server cannot resume.
type Opened = (u64, BoxStream<'static, Result<Bytes, String>>);

#[derive(Clone)]
pub(super) enum Source {
    /// Another device of the household, with its name.
    Device(DeviceId, String),
    /// The server on the internet from which the file is published, or its mirror.
    Publisher,
}

impl Source {
    /// The name of the device or the server, for messages.
    pub(super) fn name(&self, file: &Published) -> String {
        match self {
            Source::Device(_, name) => name.clone(),
            Source::Publisher => host(file.address.unwrap_or_default()),
        }
    }

    pub(super) fn into_device_name(self) -> Option<String> {
        match self {
            Source::Device(_, name) => Some(name),
            Source::Publisher => None,
        }
    }

    /// Requests `file` from `offset` on. Returns `None` if the source does not have the file. An error is the reason,
    /// as text for [`DownloadProblem::Interrupted`](super::DownloadProblem::Interrupted).
    pub(super) async fn open(
        &self,
        recognizer: &Recognizer,
        file: &Published,
        offset: u64,
    ) -> Result<Option<Opened>, String> {
        match (self, file.address) {
            (Source::Publisher, None) => Ok(None),
            (Source::Publisher, Some(address)) => {
                from_server(&mirrored(address), offset).await.map(Some)
            }
            (Source::Device(device, _), _) => {
                let wanted = FileKind::Model.file(file.sha256);
                match recognizer
                    .node()
                    .fetch_with(*device, wanted, offset, Priority::Background)
                    .await
                {
                    Ok(opened) => Ok(Some((
                        offset,
                        opened.pieces.map_err(|error| error.to_string()).boxed(),
                    ))),
                    Err(FetchError::NotThere) => Ok(None),
                    Err(error) => Err(error.to_string()),
                }
            }
        }
    }
}

/// `address` with its server replaced by the mirror, if one is set.
fn mirrored(address: &str) -> String {
    let path = address.splitn(4, '/').nth(3).unwrap_or_default();
    match kinfolio_environment::text_variable(MIRROR).filter(|mirror| !mirror.is_empty()) {
        Some(mirror) => format!("{}/{path}", mirror.trim_end_matches('/')),
        None => address.to_owned(),
    }
}

/// The name of the server that is asked for `address`. If the mirror's address is invalid, it is the name of the
/// variable.
pub(super) fn host(address: &str) -> String {
    let address = reqwest::Url::parse(&mirrored(address)).ok();
    address
        .and_then(|address| address.host_str().map(str::to_owned))
        .unwrap_or_else(|| MIRROR.to_owned())
}

async fn from_server(address: &str, offset: u64) -> Result<Opened, String> {
    let mut request = client_builder().build().map_err(reason)?.get(address);
    if offset > 0 {
        request = request.header(RANGE, format!("bytes={offset}-"));
    }
    let response = request.send().await.map_err(reason)?;
    let range = response.headers().get(CONTENT_RANGE);
    let continues = range.is_some_and(|range| {
        range
            .as_bytes()
            .starts_with(format!("bytes {offset}-").as_bytes())
    });
    let start = match response.status() {
        // A server that ignores the range sends the whole file.
        StatusCode::OK => 0,
        StatusCode::PARTIAL_CONTENT if continues => offset,
        status => return Err(format!("it answered {status}")),
    };
    let pieces = stream::try_unfold(response, |mut response| async {
        Ok(response
            .chunk()
            .await
            .map_err(reason)?
            .map(|piece| (piece, response)))
    });
    Ok((start, pieces.boxed()))
}

/// Sends the published file with this hash to another device, from `offset` on. Only files on the built-in list are
/// served. The receiving device checks the hash.
pub async fn serve_model(
    state: Arc<State>,
    sha256: [u8; 32],
    offset: u64,
) -> Result<OpenedFile, FileRefused> {
    let file = published::all().iter().find(|file| file.sha256 == sha256);
    let file = file.ok_or(FileRefused::NotHere)?;
    let path = state.models.path_of(file).ok_or(FileRefused::NotHere)?;
    let unreadable = |error: io::Error| FileRefused::Unreadable(error.to_string());
    let mut opened = tokio::fs::File::open(path).await.map_err(unreadable)?;
    opened
        .seek(SeekFrom::Start(offset))
        .await
        .map_err(unreadable)?;
    Ok(OpenedFile {
        size: file.bytes,
        pieces: ReaderStream::with_capacity(opened, PIECE_BYTES).boxed(),
    })
}
