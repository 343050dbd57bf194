//! Clouds with faults, slow lines and credentials of every kind. Each test talks only to servers that it
//! has started on loopback.

#![allow(
    clippy::disallowed_methods,
    reason = "these system tests have real servers"
)]

use std::sync::Barrier;
use std::time::{Duration, Instant};

use bytes::Bytes;
use harness::emulator::{Cloud, Emulator};
use harness::gateway::{Gateway, Request, refuse_conditions};
use kinfolio_backup_store::{BackupStore, BackupStoreError, Put, Segment};

use crate::conformance::{original, pieces};

/// 1 Mbit/s.
const SLOW_LINE: u32 = 125_000;

const LONG_AGO: &str = "date: Mon, 01 Jan 2001 00:00:00 GMT\r\n";

/// Opens a backup with variables from `NAME=value NAME=value`. `{}` stands for `server`.
fn open(url: &str, variables: &str, server: &str) -> Result<BackupStore, BackupStoreError> {
    let variables = variables.replace("{}", &format!("http://{server}"));
    let pairs = variables.split(' ').filter_map(|pair| pair.split_once('='));
    let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned()));
    BackupStore::open(&url.parse().unwrap(), pairs)
}

fn at(cloud: Cloud, gateway: &Gateway) -> BackupStore {
    let (url, variables) = match cloud {
        Cloud::S3 => (
            "s3://photos",
            "AWS_ENDPOINT={} AWS_ALLOW_HTTP=true AWS_ACCESS_KEY_ID=k AWS_SECRET_ACCESS_KEY=s",
        ),
        Cloud::Azure => (
            "az://photos",
            "AZURE_ENDPOINT={}/a AZURE_ALLOW_HTTP=true AZURE_STORAGE_ACCOUNT=a AZURE_STORAGE_KEY=aw==",
        ),
    };
    open(url, variables, &gateway.address).unwrap()
}

/// What a request fails with at a store that gives this answer to all.
async fn told(
    cloud: Cloud,
    request: &str,
    (status, headers, body): (u16, &'static str, String),
) -> String {
    let gateway = Gateway::start(None, move |one| Some(one.answer(status, headers, &body)));
    let backup = at(cloud, &gateway);
    let (id, _) = original(10, 1);
    let error = match request {
        "list" => backup.reach().await,
        "read" => backup.verify_original(id, 10).await,
        "measure" => backup.check_original_metadata(id, 10).await,
        "delete" => backup.delete_original(id).await,
        _ => backup.is_conditional().await.map(drop),
    };
    error.unwrap_err().to_string()
}

#[tokio::test]
async fn each_fault_of_a_cloud_has_its_own_message() {
    use Cloud::{Azure, S3};
    let error = |status, code: &str, more: &str| {
        let body = format!("<Error><Code>{code}</Code><Message>hunter2 {more}</Message></Error>");
        (status, "", body)
    };
    let headers = |status, headers| (status, headers, String::new());
    let one_denied = format!(
        "<DeleteResult><Error><Key>sums/{0}/{1}/{2}</Key><Code>AccessDenied</Code><Message>Access Denied</Message></Error></DeleteResult>",
        &original(10, 1).0.to_string()[..2],
        &original(10, 1).0.to_string()[2..4],
        original(10, 1).0
    );
    let checksum = "Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with Object Lock parameters";
    #[rustfmt::skip]
    let cases = [
        (S3, "list", headers(301, "x-amz-bucket-region: eu-west-1\r\n"), "another region: set AWS_REGION to eu-west-1"),
        (S3, "measure", headers(301, ""), "another region: set AWS_REGION to the bucket's region"),
        (S3, "read", error(400, "AuthorizationHeaderMalformed", "<Region>eu-west-1</Region>"), "set AWS_REGION to eu-west-1"),
        (S3, "list", error(403, "RequestTimeTooSkewed", ""), "set this device's clock"),
        (S3, "measure", headers(403, LONG_AGO), "set this device's clock"),
        (Azure, "list", error(403, "AuthenticationFailed", "Request date header too old"), "set this device's clock"),
        (Azure, "list", error(403, "AuthenticationFailed", "The MAC signature"), "refuses the credentials"),
        (S3, "read", error(403, "InvalidObjectState", ""), "is archived"),
        (Azure, "read", error(409, "BlobArchived", ""), "is archived"),
        (Azure, "measure", headers(409, "x-ms-error-code: BlobArchived\r\n"), "is archived"),
        (S3, "delete", error(403, "AccessDenied", ""), "does not permit deleting"),
        (S3, "delete", (200, "", one_denied), "does not permit deleting"),
        (Azure, "delete", error(403, "AuthorizationPermissionMismatch", ""), "does not permit deleting"),
        (S3, "read", error(403, "AccessDenied", ""), "does not permit this"),
        (S3, "delete", error(403, "AccessDenied", "because object protected by object lock."), "an object lock"),
        (S3, "delete", error(400, "InvalidRequest", "Object is WORM protected"), "an object lock"),
        (Azure, "delete", error(409, "BlobImmutableDueToPolicy", ""), "an object lock"),
        (S3, "write", error(400, "InvalidRequest", checksum), "set AWS_CHECKSUM_ALGORITHM=sha256"),
    ];
    for (cloud, request, answer, says) in cases {
        let told = told(cloud, request, answer).await;
        assert!(told.contains(says), "{cloud:?}, {request}: {told}");
        assert!(
            told.contains("://photos") && !told.contains("hunter2"),
            "{told}"
        );
    }
}

#[tokio::test]
async fn a_metadata_address_is_asked_only_if_that_is_allowed() {
    let metadata = Gateway::start(None, |request| {
        let body = match request.target.as_str() {
            "/latest/api/token" | "/latest/meta-data/iam/security-credentials/" => "role",
            target if target.starts_with("/identity") => {
                r#"{"access_token":"borrowed","expires_on":"4102444800"}"#
            }
            _ => {
                r#"{"AccessKeyId":"borrowed","SecretAccessKey":"s","Token":"t","Expiration":"2099-01-01T00:00:00Z"}"#
            }
        };
        Some(request.answer(200, "", body))
    });
    let mock = &metadata.address;
    #[rustfmt::skip]
    let clouds = [
        ("s3://photos", format!("AWS_ENDPOINT={{}} AWS_ALLOW_HTTP=true AWS_METADATA_ENDPOINT=http://{mock}")),
        ("az://photos", format!("AZURE_ENDPOINT={{}}/a AZURE_ALLOW_HTTP=true AZURE_STORAGE_ACCOUNT=a IDENTITY_ENDPOINT=http://{mock}/identity")),
    ];
    for (url, variables) in clouds {
        let store = Gateway::start(None, |_| None);
        let before = metadata.requests().len();
        let told = open(url, &variables, &store.address)
            .unwrap_err()
            .to_string();
        assert!(told.contains("has no credentials"), "{told}");
        assert!(told.contains("KINFOLIO_CLOUD_METADATA=1"), "{told}");
        assert_eq!(
            (metadata.requests().len(), store.requests().len()),
            (before, 0)
        );

        let allowed = format!("{variables} KINFOLIO_CLOUD_METADATA=1");
        let backup = open(url, &allowed, &store.address).unwrap();
        backup.contents().await.unwrap_err();
        let signed = store.requests()[0]
            .header("authorization")
            .unwrap()
            .to_owned();
        assert!(signed.contains("borrowed"), "{signed}");
    }
}

#[tokio::test]
async fn a_profile_and_the_variables_of_the_azure_cli_reach_their_stores() {
    let store = Gateway::start(None, |_| None);
    let home = tempfile::tempdir().unwrap();
    let profile = format!(
        "[profile family]\nregion = eu-north-1\nendpoint_url = http://{}\naws_access_key_id = ours\naws_secret_access_key = s",
        store.address
    );
    std::fs::create_dir(home.path().join(".aws")).unwrap();
    std::fs::write(home.path().join(".aws/config"), profile).unwrap();
    let variables = format!(
        "HOME={} AWS_PROFILE=family AWS_ALLOW_HTTP=true",
        home.path().display()
    );
    let backup = open("s3://photos", &variables, "").unwrap();
    assert!(backup.marker().await.unwrap().is_none());
    let signed = store.requests()[0]
        .header("authorization")
        .unwrap()
        .to_owned();
    assert!(
        signed.contains("Credential=ours/") && signed.contains("/eu-north-1/"),
        "{signed}"
    );

    let azurite = Emulator::start(Cloud::Azure);
    let usual = azurite.variables();
    let value = |end: &str| {
        &usual
            .iter()
            .find(|(name, _)| name.ends_with(end))
            .unwrap()
            .1
    };
    let account = value("_NAME");
    let key = value("_KEY");
    for variables in [
        format!(
            "AZURE_STORAGE_ACCOUNT={account} AZURE_STORAGE_KEY={key} AZURE_STORAGE_SERVICE_ENDPOINT={{}}/{account} AZURE_ALLOW_HTTP=true"
        ),
        format!(
            "AZURE_STORAGE_CONNECTION_STRING=DefaultEndpointsProtocol=http;AccountName={account};AccountKey={key};BlobEndpoint={{}}/{account};"
        ),
    ] {
        let backup = open("az://photos", &variables, &azurite.address).unwrap();
        assert!(backup.is_conditional().await.unwrap());
    }
}

#[tokio::test]
async fn concurrent_writes_overwrite_nothing_on_a_store_without_conditional_writes() {
    let moto = Emulator::start(Cloud::S3);
    let both = Barrier::new(2);
    let gateway = Gateway::start(Some(&moto), move |request: &mut Request| {
        if request.method == "PUT" && request.target.contains(".own/") {
            both.wait();
        }
        refuse_conditions(request)
    });
    let [one, other, reader] = [(); 3].map(|()| at(Cloud::S3, &gateway));
    let short = Bytes::from("short");
    let long = Bytes::from("longer");
    let segments = tokio::join!(
        one.create_segment(None, 0, short.clone()),
        other.create_segment(None, 0, long.clone())
    );
    assert!([segments.0.unwrap(), segments.1.unwrap()].contains(&Segment::Other));
    let epochs = tokio::join!(
        one.create_epoch(0, short.clone()),
        other.create_epoch(0, long.clone())
    );
    assert!(!(epochs.0.unwrap() && epochs.1.unwrap()));
    for found in [reader.segments(None, 0).await, reader.epochs(0).await] {
        let mut found = found.unwrap();
        found.sort();
        assert_eq!(found, [long.clone(), short.clone()]);
    }
    assert!(!one.create_epoch(0, "late".into()).await.unwrap());
    let refused = one.swap("voter", "1", short, None).await;
    assert!(matches!(refused, Err(BackupStoreError::CannotVote { .. })));
}

/// Uploads three originals at once over a line of 1 Mbit/s, as a device does. Returns how long it took.
async fn upload_slowly(length: usize, timeout: Option<&str>) -> Duration {
    let moto = Emulator::start(Cloud::S3);
    let gateway = Gateway::start(Some(&moto), |_| None);
    let mut variables = gateway.variables(&moto);
    variables.extend(timeout.map(|time| ("AWS_READ_TIMEOUT".to_owned(), time.to_owned())));
    let backup = BackupStore::open(&moto.url("home").parse().unwrap(), variables).unwrap();
    gateway.limit_uploads(SLOW_LINE);
    let begun = Instant::now();
    let uploads = (1..=3).map(async |seed| {
        let (id, bytes) = original(length, seed);
        let put = backup.put_original(id, length as u64, pieces(&bytes)).await;
        assert_eq!(put.unwrap(), Put::New);
    });
    futures_util::future::join_all(uploads).await;
    let requests = gateway.requests().into_iter();
    let sent = requests.filter(|one| one.method == "PUT" && one.target.contains("/originals/"));
    let sent = sent.map(|one| {
        one.header("content-length")
            .unwrap()
            .parse::<usize>()
            .unwrap()
    });
    assert_eq!(sent.sum::<usize>(), 3 * length, "nothing is sent twice");
    begun.elapsed()
}

#[tokio::test]
async fn an_upload_may_take_longer_than_the_response_timeout() {
    assert!(upload_slowly(300_000, Some("4s")).await > Duration::from_secs(7));
}

#[tokio::test]
#[ignore = "takes seven minutes: `make soak` runs it"]
async fn large_originals_are_uploaded_at_one_megabit() {
    let took = upload_slowly(17 << 20, None).await;
    eprintln!("three originals of 17 MiB took {took:?}");
}

#[tokio::test]
async fn an_upload_that_gets_no_answer_is_given_up() {
    let gateway = Gateway::start(None, |request| {
        if request.method == "PUT" {
            std::thread::sleep(Duration::from_secs(60));
        }
        None
    });
    let variables =
        "AWS_ENDPOINT={} AWS_ALLOW_HTTP=true AWS_SKIP_SIGNATURE=true AWS_READ_TIMEOUT=100ms";
    let backup = open("s3://photos", variables, &gateway.address).unwrap();
    let error = backup
        .set_marker(vec![0; 4000].into(), true)
        .await
        .unwrap_err();
    assert!(
        matches!(error, BackupStoreError::Unreachable { .. }),
        "{error}"
    );
}
