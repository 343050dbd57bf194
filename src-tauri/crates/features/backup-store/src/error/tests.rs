//! Errors of a store never repeat what it has answered.

use super::*;

#[test]
fn store_errors_report_the_code_but_not_the_response_body() {
    let check = |error: object_store::Error, says: &str| {
        let text = BackupStoreError::from_store_error("s3://b", "originals/x", &error).to_string();
        assert!(text.contains(says) && text.contains("s3://b"), "{text}");
        assert!(!text.contains("hunter2"), "{text}");
    };
    let denied = |body: &str| object_store::Error::PermissionDenied {
        path: "x".to_owned(),
        source: body.to_owned().into(),
    };
    check(
        denied("<Code>SignatureDoesNotMatch</Code><StringToSign>hunter2</StringToSign>"),
        "refuses the credentials (SignatureDoesNotMatch)",
    );
    check(denied("<Code>AccessDenied</Code>"), "does not permit this");
    check(denied("hunter2"), "does not permit this");
    let generic = |source: Box<dyn std::error::Error + Send + Sync>| object_store::Error::Generic {
        store: "S3",
        source,
    };
    check(
        generic("status code: 500 Internal Server Error: hunter2".into()),
        "HTTP 500 Internal Server Error",
    );
    check(
        generic("status code: 403 Forbidden: hunter2".into()),
        "refuses the credentials (HTTP 403 Forbidden): they are missing",
    );
    let (full, denied) = if cfg!(windows) { (112, 5) } else { (28, 13) };
    check(
        generic(io::Error::from_raw_os_error(full).into()),
        "is full",
    );
    check(
        generic(io::Error::from_raw_os_error(denied).into()),
        "does not permit this",
    );
    check(
        generic("<Code>hunter2 &amp;</Code>".into()),
        "no reason was given",
    );
}
