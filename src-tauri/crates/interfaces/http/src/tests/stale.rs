//! Tests, on a real library, of the event that says that a status is out of date.

use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::http::{Request, header};
use http_body_util::BodyExt;
use kinfolio_api_types::event::StatusRoute;
use kinfolio_library::{Founding, Library};
use tokio::time::timeout;
use tower::ServiceExt;

use crate::Access;

const HOUSEHOLD: &str = "/api/v1/household";
const WAIT_MAX: Duration = Duration::from_secs(60);

async fn open(folder: &tempfile::TempDir) -> Library {
    let root = folder.path().join("library");
    let founding = Founding {
        household: "Test".to_owned(),
        device: "PC".to_owned(),
    };
    kinfolio_library::founding::found(&root, &founding).unwrap();
    Library::open(&root).await.unwrap()
}

async fn ask(router: &Router, method: &str, path: &str, body: &'static str) -> Body {
    let request = Request::builder()
        .method(method)
        .uri(path)
        .header(header::CONTENT_TYPE, "application/json")
        .body(Body::from(body));
    let response = router.clone().oneshot(request.unwrap()).await.unwrap();
    assert_eq!(response.status(), 200, "{method} {path}");
    response.into_body()
}

/// The text of the next `stale` event of a stream.
async fn next_stale(stream: &mut Body) -> String {
    let found = async {
        loop {
            let frame = stream.frame().await.unwrap().unwrap();
            let text = String::from_utf8(frame.into_data().unwrap().to_vec()).unwrap();
            if text.starts_with("event: stale") {
                return text;
            }
        }
    };
    timeout(WAIT_MAX, found).await.unwrap()
}

#[tokio::test]
async fn system_a_stream_names_the_status_that_has_changed_since_it_was_read() {
    let folder = tempfile::tempdir().unwrap();
    let library = open(&folder).await;
    let router = crate::router(&library, Access::Local);
    let mut stream = ask(&router, "GET", "/api/v1/events?stale=true", "").await;

    // The first of these does not change. The ledger does, but nobody has read it.
    drop(ask(&router, "GET", "/api/v1/watched", "").await);
    for change in [
        r#"{"time_zone": "Europe/Berlin"}"#,
        r#"{"time_zone": "Europe/Lisbon"}"#,
    ] {
        drop(ask(&router, "GET", HOUSEHOLD, "").await);
        drop(ask(&router, "PATCH", HOUSEHOLD, change).await);
        assert_eq!(
            next_stale(&mut stream).await,
            "event: stale\ndata: {\"route\":\"/api/v1/household\"}\n\n"
        );
    }
}

#[tokio::test]
async fn system_the_window_is_told_without_a_stream() {
    let folder = tempfile::tempdir().unwrap();
    let library = open(&folder).await;
    let (window, mut stale) = crate::for_window(&library);
    let change = r#"{"time_zone": "Europe/Berlin"}"#;
    drop(ask(&window, "GET", HOUSEHOLD, "").await);
    drop(ask(&window, "PATCH", HOUSEHOLD, change).await);
    let event = timeout(WAIT_MAX, stale.recv()).await.unwrap().unwrap();
    assert_eq!(event.route, Some(StatusRoute::Household));
}
