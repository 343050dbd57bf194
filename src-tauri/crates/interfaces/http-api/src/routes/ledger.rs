//! Read access to the chain, and appending entries.

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Extension, Json};
use bytes::Bytes;
use kinfolio_api_types::Problem;
use kinfolio_api_types::blocks::{
    BlockBody, BlockDetail, BlocksParams, EntryBody, EntryParams, ProofParams,
};
use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_http_access::Caller;
use kinfolio_library::withheld::is_withheld;
use kinfolio_library::{Library, ledger};
use serde_json::Value;

use crate::extract::{Query, Segment};
use crate::routes::search::bounded;

/// Default number of blocks per page.
const LIMIT_DEFAULT: u32 = 100;

/// Maximum number of blocks per page.
const LIMIT_MAX: u32 = 100_000;

/// Returns the status of this device and its chain
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/ledger",
    tag = "ledger",
    responses((status = 200, body = LedgerStatus))
))]
pub(crate) async fn status(State(library): State<Library>) -> Result<Json<LedgerStatus>, Problem> {
    Ok(Json(kinfolio_status::of(&library).await?))
}

/// Lists blocks, lowest first
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/ledger/blocks",
    tag = "ledger",
    params(BlocksParams),
    responses((status = 200, body = Vec<BlockBody>))
))]
pub(crate) async fn blocks(
    State(library): State<Library>,
    Query(params): Query<BlocksParams>,
) -> Result<Json<Vec<BlockBody>>, Problem> {
    let limit = bounded(params.limit, LIMIT_DEFAULT, LIMIT_MAX)?;
    let from = params.from.unwrap_or(0);
    Ok(Json(
        ledger::blocks(library.core(), from, limit, BlockBody::new).await?,
    ))
}

/// Appends an opaque entry
///
/// Each call writes one edit. The response follows once a quorum of the voters has stored it durably. If no quorum
/// can be reached within a second, it follows once this device has stored the edit durably as pending (`state`).
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = "/api/v1/ledger/entries",
    tag = "ledger",
    params(EntryParams),
    request_body(content = Vec<u8>, content_type = "application/octet-stream"),
    responses((status = 200, body = EntryBody))
))]
pub(crate) async fn append(
    State(library): State<Library>,
    Query(_wait): Query<EntryParams>,
    entry: Bytes,
) -> Result<Json<EntryBody>, Problem> {
    let receipt = ledger::append(library.core(), entry).await?;
    Ok(Json(EntryBody::new(&receipt)))
}

/// Proves a fact about the chain
///
/// With `edit`: proves that this edit is in the chain of the current tip. With `from`: proves that the block at `to`
/// (the tip by default) continues the chain of the block at `from`. Both proofs can be checked with only the hashes
/// of the tips, as in RFC 6962.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/ledger/proof",
    tag = "ledger",
    params(ProofParams),
    responses((status = 200, body = Value))
))]
pub(crate) async fn proof(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Query(params): Query<ProofParams>,
) -> Result<Json<Value>, Problem> {
    let proof = match (params.edit, params.height, params.from, params.to) {
        (Some(edit), height, None, None) => {
            let edit = edit.parse().map_err(|detail: String| bad(&detail))?;
            let proof = ledger::prove_inclusion(library.core(), edit, height).await?;
            if let Some((_, edit)) = &proof
                && is_withheld(&library.core().view(), &edit.payload, caller.is_admin())?
            {
                let detail = "the proof contains an edit that you may not read: ask for it on the library's own PC";
                return Err(Problem::new(StatusCode::FORBIDDEN, "edit_withheld", detail));
            }
            proof.map(|(proof, _)| serde_json::to_value(proof))
        }
        (None, None, Some(from), to) => {
            let proof = ledger::prove_consistency(library.core(), from, to).await?;
            proof.map(serde_json::to_value)
        }
        _ => {
            return Err(bad(
                "give either an `edit`, with its `height` if known, or a height `from`, and optionally a height \
                `to`",
            ));
        }
    };
    match proof {
        Some(Ok(proof)) => Ok(Json(proof)),
        Some(Err(error)) => Err(bad(&error.to_string())),
        None => {
            let detail = "the ledger on this device does not contain what you want to prove: try again when it is up to date";
            Err(Problem::not_found("not_in_chain", detail))
        }
    }
}

fn bad(detail: &str) -> Problem {
    Problem::bad_request("bad_parameter", detail)
}

/// Returns one block with its edits
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/ledger/blocks/{height}",
    tag = "ledger",
    params(("height" = u64, Path, description = "The block's height")),
    responses((status = 200, body = BlockDetail))
))]
pub(crate) async fn block(
    State(library): State<Library>,
    Extension(caller): Extension<Caller>,
    Segment(height): Segment<u64>,
) -> Result<Json<BlockDetail>, Problem> {
    match ledger::block(library.core(), height).await? {
        Some(block) => {
            let detail = library.core().read(move |view| {
                let mut detail = BlockDetail::new(&block);
                for (body, edit) in detail.edits.iter_mut().zip(block.edits()) {
                    if is_withheld(view, &edit.payload, caller.is_admin())? {
                        body.payload = None;
                    }
                }
                Ok(detail)
            });
            Ok(Json(detail.await?))
        }
        None => {
            let detail = format!("the ledger has no block {height} yet: ask for a lower height");
            Err(Problem::not_found("block_unknown", detail))
        }
    }
}
