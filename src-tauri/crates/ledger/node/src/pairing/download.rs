//! Downloads the blocks that a new device lacks from the device that has invited it, as the last step of joining.
//!
//! The node would fetch them too. But the inviting device may be off or lost before the new one starts, and a device
//! with only the founding block knows neither the household's links nor its backup.

use std::io;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use futures_util::TryStreamExt;
use kinfolio_chain::block::BLOCK_BYTES_MAX;
use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::store::{Record, Store};
use kinfolio_chain::{ChainState, Excerpt, Height};
use kinfolio_environment::threads::block_in_place;
use kinfolio_transport::{Contact, FileClient, FileRef, Identity};
use tokio::time::timeout;

use crate::error::{NodeError, io};
use crate::{LEDGER_FOLDER, identity};

/// How long the inviting device may stay silent.
const PIECE_TIME_MAX: Duration = Duration::from_secs(30);

/// A part has a few megabytes, or one large block.
const PART_BYTES_MAX: usize = 2 * BLOCK_BYTES_MAX + (16 << 20);

/// Appends blocks to the new ledger in `root` until it has the block in which this device joined. The inviting device
/// serves `file` at a height as an [`Excerpt`] that begins there. Each block is checked as if a peer had sent it.
pub(super) async fn download(
    root: &Path,
    inviter: &Contact,
    file: FileRef,
) -> Result<(), NodeError> {
    let failed = |error| io("could not download the ledger into", root)(error);
    let tls = Identity::new(&identity::load(root)?)?;
    let client = FileClient::connect(&tls, inviter.device, &inviter.addresses).await;
    let client = client.map_err(|error| failed(io::Error::other(error)))?;
    let founding = identity::founding(root)?;
    let mut state =
        ChainState::found(&founding).map_err(|refusal| NodeError::Unfit { height: 0, refusal })?;
    let (mut store, _) = DiskStore::open(&root.join(LEDGER_FOLDER))?;
    while Some(state.height()) < identity::joined_at(root) {
        let part = read_part(&client, file, state.height() + 1).await;
        let part = part.map_err(failed)?;
        block_in_place(|| {
            part.blocks().iter().try_for_each(|block| {
                let height = block.height();
                state
                    .apply(block)
                    .map_err(|refusal| NodeError::Unfit { height, refusal })?;
                store.append(&Record::Learned(Arc::clone(block)))?;
                Ok::<_, NodeError>(())
            })
        })?;
    }
    Ok(block_in_place(|| store.seal())?)
}

async fn read_part(client: &FileClient, file: FileRef, from: Height) -> io::Result<Excerpt> {
    let opened = timeout(PIECE_TIME_MAX, client.fetch(file, from)).await?;
    let mut pieces = opened.map_err(io::Error::other)?.pieces;
    let mut bytes = Vec::new();
    while let Some(piece) = timeout(PIECE_TIME_MAX, pieces.try_next()).await?? {
        bytes.extend_from_slice(&piece);
        if bytes.len() > PART_BYTES_MAX {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
    }
    Excerpt::decode(bytes.into()).map_err(io::Error::other)
}
