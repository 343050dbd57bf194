//! Puts the safety of originals into a query. It changes without an edit of the photo, so it is not in the index, and
//! the caller names the photos.

use kinfolio_catalog::{FileHash, Safety};

use super::{Node, Query};

impl Query {
    /// Whether it has `is:safe`, `is:only-copy` or `is:lost`.
    pub fn asks_for_safety(&self) -> bool {
        self.root
            .as_ref()
            .is_some_and(|root| root.any(&|node| matches!(node, Node::Safety(_))))
    }

    /// Answers those. A photo that is not listed matches none of them.
    pub fn set_safety(&mut self, photos: &[(FileHash, Safety)]) {
        let mut nodes = Vec::from_iter(&mut self.root);
        while let Some(node) = nodes.pop() {
            match node {
                Node::And(inner) | Node::Or(inner) => nodes.extend(inner),
                Node::Not(inner) => nodes.push(inner),
                &mut Node::Safety(wanted) => {
                    let found = photos.iter().filter(|(_, safety)| *safety == wanted);
                    *node = Node::Photos(found.map(|(id, _)| *id).collect());
                }
                _ => {}
            }
        }
    }
}
