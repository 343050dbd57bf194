//! What people outside the household get: links to albums, links in the family's cloud, and TVs.

mod cloud_links;
pub(crate) mod links;
mod tv;
