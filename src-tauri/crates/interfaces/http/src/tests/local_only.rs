//! Tests, on a real library, of routes that only the local window and command line may use.

use std::net::{IpAddr, Ipv4Addr};
use std::os::unix::fs::PermissionsExt;
use std::slice::from_ref;

use axum::Router;
use axum::body::Body;
use axum::http::{Method, Request, StatusCode, header};
use http_body_util::BodyExt;
use kinfolio_http_server::serve::Peer;
use kinfolio_library::layout::Layout;
use kinfolio_library::{Founding, Library, Token};
use serde_json::{Value, json};
use tower::ServiceExt;

use crate::Access;

const KEY: &str = "/api/v1/household/recovery-key";
const EXPORTS: &str = "/api/v1/exports";
const NO_EXPORT: &str = "/api/v1/exports/0000000000000000";

/// A caller on loopback, which may send a token without TLS.
const THIS_MACHINE: Peer = Peer {
    address: IpAddr::V4(Ipv4Addr::LOCALHOST),
    is_tls: false,
};

/// A library with its API for the window and for the network.
struct Served {
    folder: tempfile::TempDir,
    library: Library,
    window: Router,
    network: Router,
    token: String,
}

impl Served {
    async fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().join("library");
        let founding = Founding {
            household: "Test".to_owned(),
            device: "PC".to_owned(),
        };
        kinfolio_library::founding::found(&root, &founding).unwrap();
        let library = Library::open(&root).await.unwrap();
        let token = Token::read(&Layout::new(&root).token()).unwrap();
        Self {
            folder,
            window: crate::router(&library, Access::Local),
            token: token.secret().to_owned(),
            network: crate::router(
                &library,
                Access::Network {
                    trusted_proxies: Vec::new(),
                },
            ),
            library,
        }
    }

    fn bearer(&self) -> String {
        format!("Bearer {}", self.token)
    }
}

async fn ask(
    router: &Router,
    (method, path): (&Method, &str),
    headers: &[(header::HeaderName, &str)],
    body: &Value,
) -> (StatusCode, Value) {
    let mut request = Request::builder()
        .method(method)
        .uri(path)
        .extension(THIS_MACHINE);
    request = request.header(header::CONTENT_TYPE, "application/json");
    for (name, value) in headers {
        request = request.header(name, *value);
    }
    let request = request.body(Body::from(body.to_string())).unwrap();
    let response = router.clone().oneshot(request).await.unwrap();
    let status = response.status();
    let bytes = response.into_body().collect().await.unwrap().to_bytes();
    (status, serde_json::from_slice(&bytes).unwrap_or_default())
}

#[tokio::test(flavor = "multi_thread")]
async fn key_and_exports_are_for_the_window_and_the_command_line() {
    let served = Served::new().await;
    let out = served.folder.path().join("out");
    let bearer = served.bearer();
    let token = [(header::AUTHORIZATION, bearer.as_str())];
    let body = json!({ "query": "", "to": out });
    for (method, path, answered) in [
        (Method::GET, KEY, StatusCode::OK),
        (Method::GET, EXPORTS, StatusCode::OK),
        (Method::POST, EXPORTS, StatusCode::ACCEPTED),
        (Method::GET, NO_EXPORT, StatusCode::NOT_FOUND),
        (Method::DELETE, NO_EXPORT, StatusCode::NOT_FOUND),
    ] {
        let (status, refused) = ask(&served.network, (&method, path), &token, &body).await;
        assert_eq!(status, StatusCode::FORBIDDEN, "{method} {path}");
        assert_eq!(refused["code"], "not_this_machine");
        assert!(!out.exists(), "{method} {path}");
        let (status, answer) = ask(&served.window, (&method, path), &[], &body).await;
        assert_eq!(status, answered, "{method} {path}: {answer}");
        // Remove the result, because the next request must not create it.
        let _ = std::fs::remove_dir(&out);
    }

    let (_, shown) = ask(&served.window, (&Method::GET, KEY), &[], &body).await;
    let file = served.folder.path().join("key.txt");
    std::fs::write(&file, "what was there before").unwrap();
    let save = format!("{KEY}/file");
    let save = (&Method::POST, save.as_str());
    let to = json!({ "path": file });
    let (status, _) = ask(&served.network, save, &token, &to).await;
    assert_eq!(status, StatusCode::FORBIDDEN);
    let (status, _) = ask(&served.window, save, &[], &to).await;
    assert_eq!(status, StatusCode::NO_CONTENT);
    let saved = std::fs::read_to_string(&file).unwrap();
    assert_eq!(saved.trim(), shown["recovery_key"]);
    let mode = std::fs::metadata(&file).unwrap().permissions().mode();
    assert_eq!(mode & 0o777, 0o600);
    served.library.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_signed_in_browser_gives_the_token_again_before_it_hands_over_the_library() {
    let served = Served::new().await;
    let signed_in =
        Request::post("/api/v1/session").header(header::CONTENT_TYPE, "application/json");
    let signed_in = signed_in.extension(THIS_MACHINE);
    let signed_in = signed_in.body(Body::from(json!({ "token": served.token }).to_string()));
    let signed_in = served.network.clone().oneshot(signed_in.unwrap()).await;
    let signed_in = signed_in.unwrap();
    let cookie = signed_in.headers()[header::SET_COOKIE].to_str().unwrap();
    let (cookie, _) = cookie.split_once(';').unwrap();
    let bearer = served.bearer();
    let session = (header::COOKIE, cookie);
    let token = (header::AUTHORIZATION, bearer.as_str());

    let let_in = format!("/api/v1/invitations/{}/let-in", "0".repeat(32));
    let household = "/api/v1/household";
    let backup = format!("file://{}", served.folder.path().join("backup").display());
    for (method, path, body) in [
        (Method::POST, "/api/v1/invitations", json!({})),
        (
            Method::POST,
            let_in.as_str(),
            json!({ "check_words": "a-b-c" }),
        ),
        (Method::GET, "/api/v1/backup/disks", json!({})),
        (Method::GET, "/api/v1/backup/folder?path=/", json!({})),
        (
            Method::POST,
            "/api/v1/backup/test",
            json!({ "bucket": backup }),
        ),
        (
            Method::POST,
            "/api/v1/backup/prepare",
            json!({ "bucket": backup }),
        ),
        (Method::PATCH, household, json!({ "bucket": backup })),
        (Method::PATCH, household, json!({ "bucket": null })),
        (
            Method::PATCH,
            household,
            json!({ "bucket_encrypted": false }),
        ),
    ] {
        let asked = (&method, path);
        let (status, refused) = ask(&served.network, asked, from_ref(&session), &body).await;
        assert_eq!(status, StatusCode::FORBIDDEN, "{method} {path} {body}");
        assert_eq!(refused["code"], "token_needed_again");
        for headers in [from_ref(&token), &[session.clone(), token.clone()]] {
            let (status, answer) = ask(&served.network, asked, headers, &body).await;
            assert_ne!(status, StatusCode::FORBIDDEN, "{method} {path}: {answer}");
        }
        let (status, answer) = ask(&served.window, asked, &[], &body).await;
        assert_ne!(status, StatusCode::FORBIDDEN, "{method} {path}: {answer}");
    }
    let harmless = json!({ "scrub_every": "20d" });
    let asked = (&Method::PATCH, household);
    let (status, answer) = ask(&served.network, asked, from_ref(&session), &harmless).await;
    assert_eq!(status, StatusCode::OK, "{answer}");
    served.library.close().await;
}
