//! `kinfolio://localhost/`: serves the page and its API as one origin, without a port.
//!
//! Each request goes to the same router that serves HTTP, in this process but not on the window's thread. WebKit
//! needs the whole response at once, and loads no videos from this scheme: those have addresses of their own, see
//! `media`. Events use another channel as well: see `events`.

use axum::Router;
use axum::body::Body;
use http_body_util::BodyExt;
use kinfolio_common::platform::System;
use tauri::Url;
use tauri::http::header::{CONTENT_SECURITY_POLICY, CONTENT_TYPE};
use tauri::http::uri::PathAndQuery;
use tauri::http::{HeaderMap, HeaderValue, Request, Response, StatusCode, Uri};
use tower::ServiceExt;

/// The scheme of the page.
pub const SCHEME: &str = "kinfolio";

/// The page's start URL.
pub const START: &str = "kinfolio://localhost/";

/// Whether the window may go to this address. WebView2 has no custom schemes, so wry gives the page another origin.
pub fn is_own_page(system: System, url: &Url) -> bool {
    let (scheme, host) = match system {
        System::Windows => ("http", "kinfolio.localhost"),
        System::Linux | System::MacOs => (SCHEME, "localhost"),
    };
    url.scheme() == scheme && url.authority() == host
}

/// The router's response to a request of the page.
pub async fn answer(router: Router, request: Request<Vec<u8>>) -> Response<Vec<u8>> {
    let (mut head, body) = request.into_parts();
    head.uri = path_only(&head.uri);
    let request = Request::from_parts(head, Body::from(body));
    let Ok(answered) = router.oneshot(request).await;
    let (mut head, body) = answered.into_parts();
    allow_videos(&mut head.headers);
    let kind = head.headers.get(CONTENT_TYPE);
    if kind.is_some_and(|kind| kind == "text/event-stream") {
        return refusal(
            StatusCode::NOT_ACCEPTABLE,
            "event streams are not available here: listen to the window's events instead",
        );
    }
    match body.collect().await {
        Ok(whole) => Response::from_parts(head, Vec::from(whole.to_bytes())),
        Err(error) => {
            tracing::error!(%error, "a response ended early");
            refusal(
                StatusCode::INTERNAL_SERVER_ERROR,
                "the response ended early: try again",
            )
        }
    }
}

/// Lets the page load videos from the loopback addresses in `media`, and nothing else.
fn allow_videos(headers: &mut HeaderMap) {
    let policy = headers.get(CONTENT_SECURITY_POLICY);
    let policy = policy
        .and_then(|policy| policy.to_str().ok())
        .map(|policy| policy.replace("media-src 'self'", "media-src 'self' http://127.0.0.1:*"));
    if let Some(Ok(policy)) = policy.map(HeaderValue::try_from) {
        headers.insert(CONTENT_SECURITY_POLICY, policy);
    }
}

/// Removes the scheme and the host, because routers match only paths.
fn path_only(uri: &Uri) -> Uri {
    uri.path_and_query()
        .cloned()
        .unwrap_or_else(|| PathAndQuery::from_static("/"))
        .into()
}

fn refusal(status: StatusCode, reason: &'static str) -> Response<Vec<u8>> {
    let mut response = Response::new(reason.as_bytes().to_vec());
    *response.status_mut() = status;
    response
}

#[cfg(test)]
mod tests {
    use axum::extract::Request as Asked;
    use axum::routing::any;

    use super::*;

    #[test]
    fn the_window_stays_at_the_origin_of_its_system() {
        for (url, expected) in [
            (START, [true, true, false]),
            ("http://kinfolio.localhost/#/map", [false, false, true]),
            ("http://kinfolio.localhost:8080/", [false; 3]),
            ("http://kinfolio.localhost.example.org/", [false; 3]),
            ("http://kinfolio.localhost@example.org/", [false; 3]),
            ("file:///C:/a.jpg", [false; 3]),
        ] {
            assert_eq!(
                System::ALL.map(|system| is_own_page(system, &url.parse().unwrap())),
                expected,
                "{url}"
            );
        }
    }

    async fn check(method: &str, uri: &str, body: &[u8], expect: (u16, &str)) {
        let router = Router::new()
            .route(
                "/echo",
                any(|asked: Asked| async move {
                    let (head, body) = asked.into_parts();
                    let length = body.collect().await.unwrap().to_bytes().len();
                    format!("{} {} {length}", head.method, head.uri)
                }),
            )
            .route(
                "/stream",
                any(|| async { ([(CONTENT_TYPE, "text/event-stream")], "data: 1\n\n") }),
            );
        let request = Request::builder()
            .method(method)
            .uri(uri)
            .body(body.to_vec())
            .unwrap();
        let response = answer(router, request).await;
        let said = String::from_utf8(response.body().clone()).unwrap();
        assert_eq!(
            (response.status().as_u16(), said.as_str()),
            expect,
            "{method} {uri}"
        );
    }

    #[tokio::test]
    async fn requests_reach_the_router_with_path_query_method_and_body() {
        check(
            "GET",
            "kinfolio://localhost/echo?q=a%20b",
            b"",
            (200, "GET /echo?q=a%20b 0"),
        )
        .await;
        check(
            "PATCH",
            "kinfolio://localhost/echo",
            b"{}",
            (200, "PATCH /echo 2"),
        )
        .await;
        check(
            "POST",
            "kinfolio://localhost/echo",
            &vec![7; 20 << 20],
            (200, "POST /echo 20971520"),
        )
        .await;
        check("GET", "kinfolio://localhost", b"", (404, "")).await;
    }

    #[tokio::test]
    async fn the_page_may_play_videos_from_this_computer() {
        let request = Request::builder().uri("kinfolio://localhost/");
        let request = request.body(Vec::new()).unwrap();
        let response = answer(kinfolio_http::ui(), request).await;
        let policy = response.headers()[CONTENT_SECURITY_POLICY]
            .to_str()
            .unwrap();
        let media = "media-src 'self' http://127.0.0.1:* blob:;";
        assert!(policy.contains(media), "{policy}");
        assert_eq!(policy.matches("http://127.0.0.1").count(), 1, "{policy}");
    }

    #[tokio::test]
    async fn an_endless_response_is_rejected() {
        let reason = "event streams are not available here: listen to the window's events instead";
        check("GET", "kinfolio://localhost/stream", b"", (406, reason)).await;
    }
}
