//! Converts requests for files.

use super::{DecodeError, bytes, id};
use crate::files::{FileRef, Inspected, Priority};
use crate::proto;

pub(crate) fn request(file: FileRef, offset: u64, priority: Priority) -> proto::FetchRequest {
    proto::FetchRequest {
        kind: file.kind,
        id: bytes(&file.id),
        offset,
        background: priority == Priority::Background,
    }
}

pub(crate) fn file(request: &proto::FetchRequest) -> Result<FileRef, DecodeError> {
    Ok(FileRef {
        kind: request.kind,
        id: id("the file's id", &request.id)?,
    })
}

pub(crate) fn inspect(ids: &[[u8; 32]]) -> proto::InspectRequest {
    proto::InspectRequest {
        ids: ids.iter().map(|id| bytes(id)).collect(),
    }
}

pub(crate) fn to_inspect(request: &proto::InspectRequest) -> Result<Vec<[u8; 32]>, DecodeError> {
    let ids = request.ids.iter();
    ids.map(|one| id("a file's id", one)).collect()
}

pub(crate) fn inspection(found: Inspected) -> proto::InspectReply {
    proto::InspectReply {
        id: bytes(&found.id),
        whole: found.whole,
    }
}

pub(crate) fn inspected(reply: &proto::InspectReply) -> Result<Inspected, DecodeError> {
    Ok(Inspected {
        id: id("a file's id", &reply.id)?,
        whole: reply.whole,
    })
}
