//! The few values in a cloud's XML that `object_store` leaves out: storage classes, delete markers and unfinished
//! uploads. An answer that cannot be read has none of them.

use quick_xml::de::from_str;
use serde::Deserialize;

/// A page of objects or of unfinished uploads, or the result of a deletion.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Answer {
    contents: Vec<S3Object>,
    blobs: AzureBlobs,
    upload: Vec<Upload>,
    deleted: Vec<Deleted>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct S3Object {
    key: String,
    storage_class: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct AzureBlobs {
    blob: Vec<AzureBlob>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct AzureBlob {
    name: String,
    properties: AzureProperties,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct AzureProperties {
    access_tier: Option<String>,
}

/// An unfinished multipart upload on S3.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct Upload {
    pub(crate) key: Option<String>,
    pub(crate) upload_id: Option<String>,
    pub(crate) initiated: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Deleted {
    delete_marker: Option<String>,
}

fn read(xml: &str) -> Answer {
    from_str(xml).unwrap_or_default()
}

/// The key of each object in a listing, with its storage class at S3 or its access tier at Azure.
pub(crate) fn storage_classes(listing: &str) -> impl Iterator<Item = (String, Option<String>)> {
    let answer = read(listing);
    let objects = answer.contents.into_iter();
    let blobs = answer.blobs.blob.into_iter();
    objects
        .map(|object| (object.key, object.storage_class))
        .chain(blobs.map(|blob| (blob.name, blob.properties.access_tier)))
}

/// The uploads in S3's list of unfinished ones.
pub(crate) fn uploads(listing: &str) -> Vec<Upload> {
    read(listing).upload
}

/// Whether S3's answer to a deletion says that an object was only marked as deleted.
pub(crate) fn leaves_marker(answer: &str) -> bool {
    let is_marked = |one: &Deleted| one.delete_marker.as_deref() == Some("true");
    read(answer).deleted.iter().any(is_marked)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn answers_of_both_clouds_are_read() {
        let classes = |xml| format!("{:?}", Vec::from_iter(storage_classes(xml)));
        let s3 = r#"<?xml version="1.0"?><ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/">
            <Contents><Key>a &amp;lt; b&#x21;</Key><StorageClass>GLACIER</StorageClass></Contents>
            <Name>photos</Name><Contents><Key>c</Key><Owner><ID>1</ID></Owner></Contents></ListBucketResult>"#;
        assert_eq!(
            classes(s3),
            r#"[("a &lt; b!", Some("GLACIER")), ("c", None)]"#
        );
        let azure = "\u{feff}<?xml version='1.0'?><EnumerationResults ContainerName='c'><Blobs>
            <BlobPrefix><Name>p/</Name></BlobPrefix><Blob><Name Encoded='false'>a</Name>
            <Properties><Content-MD5 /><AccessTier>Archive</AccessTier></Properties></Blob>
            </Blobs><NextMarker /></EnumerationResults>";
        assert_eq!(classes(azure), r#"[("a", Some("Archive"))]"#);
        for unreadable in ["", "Bad gateway", "<a><Contents><Key>b"] {
            assert_eq!(classes(unreadable), "[]");
        }

        let found = uploads("<R><Upload><Key>a</Key><UploadId>&#34;1</UploadId></Upload></R>");
        assert_eq!(found[0].upload_id.as_deref(), Some("\"1"));
        assert!(leaves_marker(
            "<R><Deleted><DeleteMarker>true</DeleteMarker></Deleted></R>"
        ));
        assert!(!leaves_marker("<R><Deleted><Key>a</Key></Deleted></R>"));
    }
}
