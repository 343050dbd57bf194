//! Converts what an import found out about the other files of a photo.

use kinfolio_metadata::{Grouping, Variant};

use super::proto;

pub(super) fn to_wire(grouping: &Grouping) -> Option<proto::Grouping> {
    let variant = match grouping.variant {
        Variant::Edited => proto::Variant::Edited,
        Variant::Plain => proto::Variant::Plain,
        Variant::Spare => proto::Variant::Spare,
        Variant::Extra => proto::Variant::Extra,
        Variant::Notes => proto::Variant::Notes,
    };
    (*grouping != Grouping::default()).then(|| proto::Grouping {
        asset: grouping.asset.clone(),
        burst: grouping.burst.clone(),
        stem: grouping.stem.clone(),
        variant: variant.into(),
    })
}

pub(super) fn from_wire(grouping: proto::Grouping) -> Grouping {
    Grouping {
        variant: match grouping.variant() {
            proto::Variant::Edited => Variant::Edited,
            proto::Variant::Plain => Variant::Plain,
            proto::Variant::Spare => Variant::Spare,
            proto::Variant::Extra => Variant::Extra,
            proto::Variant::Notes => Variant::Notes,
        },
        asset: grouping.asset,
        burst: grouping.burst,
        stem: grouping.stem,
    }
}
