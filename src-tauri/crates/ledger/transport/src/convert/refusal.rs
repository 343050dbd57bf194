//! Converts the reasons of a refusal.

use kinfolio_chain::{BlockHash, HouseholdId};

use super::{DecodeError, bytes, id};
use crate::message::{Mismatch, RefusalCode};
use crate::proto;
use crate::proto::refused::Mismatch as Wire;

pub(super) fn mismatch_to_wire(mismatch: Mismatch) -> Wire {
    match mismatch {
        Mismatch::OtherHousehold(household) => Wire::OtherHousehold(bytes(&household.0)),
        Mismatch::IsCopy => Wire::IsCopy(proto::NoValues {}),
        Mismatch::HasCopy => Wire::HasCopy(proto::NoValues {}),
        Mismatch::WentBack => Wire::WentBack(proto::NoValues {}),
        Mismatch::OtherBlock { height, hash } => Wire::OtherBlock(proto::Tip {
            height,
            hash: bytes(&hash.0),
        }),
    }
}

pub(super) fn mismatch(mismatch: Wire) -> Result<Mismatch, DecodeError> {
    Ok(match mismatch {
        Wire::OtherHousehold(household) => {
            Mismatch::OtherHousehold(HouseholdId(id("the household", &household)?))
        }
        Wire::IsCopy(_) => Mismatch::IsCopy,
        Wire::HasCopy(_) => Mismatch::HasCopy,
        Wire::WentBack(_) => Mismatch::WentBack,
        Wire::OtherBlock(block) => Mismatch::OtherBlock {
            height: block.height,
            hash: BlockHash(id("the block's hash", &block.hash)?),
        },
    })
}

pub(super) fn code_to_wire(code: RefusalCode) -> proto::RefusalCode {
    match code {
        RefusalCode::Version => proto::RefusalCode::Version,
        RefusalCode::Household => proto::RefusalCode::Household,
        RefusalCode::Past => proto::RefusalCode::Past,
        RefusalCode::Clone => proto::RefusalCode::Clone,
        RefusalCode::Member => proto::RefusalCode::Member,
        RefusalCode::Ungreeted => proto::RefusalCode::Ungreeted,
        RefusalCode::Block => proto::RefusalCode::Block,
        RefusalCode::Edits => proto::RefusalCode::Edits,
        RefusalCode::Fork => proto::RefusalCode::Fork,
        RefusalCode::Flood => proto::RefusalCode::Flood,
        RefusalCode::Unreadable => proto::RefusalCode::Unreadable,
        RefusalCode::Other => proto::RefusalCode::Unspecified,
    }
}

pub(super) fn code(code: i32) -> RefusalCode {
    match proto::RefusalCode::try_from(code) {
        Ok(proto::RefusalCode::Version) => RefusalCode::Version,
        Ok(proto::RefusalCode::Household) => RefusalCode::Household,
        Ok(proto::RefusalCode::Past) => RefusalCode::Past,
        Ok(proto::RefusalCode::Clone) => RefusalCode::Clone,
        Ok(proto::RefusalCode::Member) => RefusalCode::Member,
        Ok(proto::RefusalCode::Ungreeted) => RefusalCode::Ungreeted,
        Ok(proto::RefusalCode::Block) => RefusalCode::Block,
        Ok(proto::RefusalCode::Edits) => RefusalCode::Edits,
        Ok(proto::RefusalCode::Fork) => RefusalCode::Fork,
        Ok(proto::RefusalCode::Flood) => RefusalCode::Flood,
        Ok(proto::RefusalCode::Unreadable) => RefusalCode::Unreadable,
        Ok(proto::RefusalCode::Unspecified) | Err(_) => RefusalCode::Other,
    }
}
