//! Links whose files are in the family's cloud: what the ledger records, so that any device can delete those files.
//!
//! A step can only add to what is known about a link, so the order of the steps does not matter. For example, a
//! revocation counts even if it reaches the ledger before the pending record of the link itself.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::DeviceId;
use serde::{Deserialize, Serialize};

use crate::ids::FileHash;

/// The random id of a link. It gives no access.
pub type CloudLinkId = [u8; 8];

/// What a link shows, and where its files are.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contents {
    /// The name that its album had, or empty for a selection.
    pub title: String,
    /// The address of the bucket.
    pub bucket: String,
    /// The provider's host, because the address has only the bucket's name.
    pub host: String,
    /// When it was created, in Unix milliseconds.
    pub created_ms: i64,
    /// When the cloud ends it, in Unix milliseconds.
    pub expires_ms: i64,
    /// The photos. A photo's position in this list names its files.
    pub photos: Vec<FileHash>,
}

/// A step in the life of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// The author is about to upload the files.
    Begun(Box<Contents>),
    /// All files are uploaded.
    Finished,
    /// A person has ended the link.
    Revoked,
    /// The files of the photos at these positions are deleted.
    FilesRemoved(Vec<u32>),
    /// All files are deleted.
    Removed,
}

/// The steps that are recorded for one link.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// Whether all files were uploaded.
    pub is_finished: bool,
    /// Whether a person has ended the link.
    pub is_revoked: bool,
    /// The positions of the photos whose files are deleted.
    pub removed_photos: BTreeSet<u32>,
}

/// A link that may still have files in the cloud.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CloudLink {
    /// Its id.
    pub id: CloudLinkId,
    /// The device that uploads it.
    pub author: DeviceId,
    /// What it shows.
    pub contents: Contents,
    /// What has happened to it.
    pub progress: Progress,
}

/// All links of a household. Only the id is left of one whose files are deleted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CloudLinks {
    begun: BTreeMap<CloudLinkId, (DeviceId, Contents)>,
    progress: BTreeMap<CloudLinkId, Progress>,
    removed: BTreeSet<CloudLinkId>,
}

impl CloudLinks {
    /// Records a step.
    pub fn apply(&mut self, author: DeviceId, id: CloudLinkId, step: Step) {
        if self.removed.contains(&id) {
            return;
        }
        let progress = self.progress.entry(id).or_default();
        match step {
            Step::Begun(contents) => {
                self.begun.entry(id).or_insert((author, *contents));
            }
            Step::Finished => progress.is_finished = true,
            Step::Revoked => progress.is_revoked = true,
            Step::FilesRemoved(positions) => progress.removed_photos.extend(positions),
            Step::Removed => {
                self.begun.remove(&id);
                self.progress.remove(&id);
                self.removed.insert(id);
            }
        }
    }

    /// The links that may still have files, the oldest first.
    pub fn into_list(mut self) -> Vec<CloudLink> {
        let link = |(id, (author, contents))| CloudLink {
            id,
            author,
            contents,
            progress: self.progress.remove(&id).unwrap_or_default(),
        };
        let mut links: Vec<_> = self.begun.into_iter().map(link).collect();
        links.sort_by_key(|link| link.contents.created_ms);
        links
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn begun() -> Step {
        Step::Begun(Box::new(Contents {
            title: "Lake".to_owned(),
            bucket: "s3://home".to_owned(),
            host: "s3.example.org".to_owned(),
            created_ms: 1,
            expires_ms: 2,
            photos: vec![FileHash([1; 32]), FileHash([2; 32])],
        }))
    }

    fn after(steps: &[Step]) -> Vec<CloudLink> {
        let mut links = CloudLinks::default();
        for step in steps {
            links.apply(DeviceId([1; 16]), [7; 8], step.clone());
        }
        links.into_list()
    }

    #[test]
    fn the_order_of_the_steps_does_not_matter() {
        let mut steps = vec![
            begun(),
            Step::Finished,
            Step::FilesRemoved(vec![1]),
            Step::Revoked,
        ];
        let expected = after(&steps);
        assert!(expected[0].progress.is_revoked);
        for _ in 0..steps.len() {
            steps.rotate_left(1);
            assert_eq!(after(&steps), expected);
        }
    }

    #[test]
    fn a_late_record_does_not_bring_a_removed_link_back() {
        assert_eq!(after(&[Step::Removed, begun()]), []);
    }
}
