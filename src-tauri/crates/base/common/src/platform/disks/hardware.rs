//! Decides whether two file systems fail together. Each system's file finds the [`Hardware`] of a file system.
//!
//! Many PCs have `C:` and `D:` on one disk. A backup on `D:` of a library on `C:` looks like a second copy, but one
//! failure destroys both.

use std::collections::BTreeSet;

/// Whether two file systems are on the same physical disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskRelation {
    /// They have a disk in common.
    Same,
    /// They have none in common.
    Apart,
    /// The system does not tell, so they may have one.
    Unknown,
}

/// What a file system keeps its files on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Hardware {
    /// Disks of this machine, by names that are only compared.
    Disks {
        /// Several for a RAID, or for a volume that spans disks.
        own: BTreeSet<String>,
        /// If one of them is an image: the disks that hold the image's file.
        hosts: BTreeSet<String>,
    },
    /// Another machine, or memory.
    NoDisk,
    /// The system does not tell.
    Unknown,
}

impl Hardware {
    /// These disks. Without any, the hardware is unknown.
    pub(super) fn of(disks: impl IntoIterator<Item = String>) -> Self {
        let own = BTreeSet::from_iter(disks);
        if own.is_empty() {
            return Self::Unknown;
        }
        Self::Disks {
            own,
            hosts: BTreeSet::new(),
        }
    }

    /// Compares the hardware of two different file systems. An image fails with the disk that holds its file. Two
    /// images count as two disks, as those of a virtual machine do.
    pub(super) fn relation(&self, other: &Self) -> DiskRelation {
        match (self, other) {
            (Self::NoDisk, _) | (_, Self::NoDisk) => DiskRelation::Apart,
            (Self::Unknown, _) | (_, Self::Unknown) => DiskRelation::Unknown,
            (
                Self::Disks { own, hosts },
                Self::Disks {
                    own: others,
                    hosts: other_hosts,
                },
            ) => {
                let pairs = [(own, others), (own, other_hosts), (hosts, others)];
                if pairs.iter().all(|(a, b)| a.is_disjoint(b)) {
                    DiskRelation::Apart
                } else {
                    DiskRelation::Same
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::DiskRelation::{Apart, Same, Unknown};
    use super::*;

    #[test]
    fn only_known_disks_with_none_in_common_are_apart() {
        let on = |disks: &[&str]| Hardware::of(disks.iter().map(ToString::to_string));
        let image = Hardware::Disks {
            own: ["loop0".to_owned()].into(),
            hosts: ["sda".to_owned()].into(),
        };
        for (a, b, expected) in [
            (on(&["sda"]), on(&["sda"]), Same),
            (on(&["sda", "sdb"]), on(&["sdb"]), Same),
            (on(&["sda"]), on(&["sdb"]), Apart),
            (on(&["sda"]), image.clone(), Same),
            (on(&["sdb"]), image, Apart),
            (on(&["sda"]), on(&[]), Unknown),
            (on(&[]), Hardware::NoDisk, Apart),
        ] {
            assert_eq!(
                [a.relation(&b), b.relation(&a)],
                [expected; 2],
                "{a:?}, {b:?}"
            );
        }
    }
}
