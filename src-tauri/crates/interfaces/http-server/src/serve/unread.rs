//! Reads the rest of a request's body if its handler has not, for example because the token is wrong. Otherwise the
//! connection would close while the client still sends, and a proxy would answer 502 in place of the real status.
//!
//! Also ends a body whose client has stopped sending, so that it gives up its file and its reserved space.

use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody};
use axum::extract::Request;
use axum::http::header;
use http_body_util::BodyExt;
use hyper::body::{Frame, Incoming, SizeHint};
use kinfolio_common::limits::BODY_SILENCE_MAX;
use tokio::runtime::Handle;
use tokio::time::{Sleep, sleep, timeout};

/// Time limit for the rest. The response is sent meanwhile, and the connection closes afterwards.
const REST_WITHIN: Duration = Duration::from_secs(2);

/// The same request, with a body that is read to its end when it is dropped.
pub(super) fn discard_rest(request: Request<Incoming>) -> Request {
    // Such a client sends nothing until the body is read.
    let waits = request.headers().contains_key(header::EXPECT);
    request.map(|body| {
        Body::new(Discarding {
            body: Body::new(body),
            is_arriving: !waits,
            silence_max: BODY_SILENCE_MAX,
            silence: None,
        })
    })
}

struct Discarding {
    body: Body,
    is_arriving: bool,
    silence_max: Duration,
    /// Runs only while the handler waits for the client.
    silence: Option<Pin<Box<Sleep>>>,
}

impl HttpBody for Discarding {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        let frame = Pin::new(&mut self.body).poll_frame(context);
        self.is_arriving = !matches!(frame, Poll::Ready(None | Some(Err(_))));
        if frame.is_ready() {
            self.silence = None;
            return frame;
        }
        let max = self.silence_max;
        let silence = self.silence.get_or_insert_with(|| Box::pin(sleep(max)));
        ready!(silence.as_mut().poll(context));
        self.is_arriving = false;
        let error = format!("nothing arrived for {} s", max.as_secs());
        Poll::Ready(Some(Err(axum::Error::new(error))))
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

impl Drop for Discarding {
    fn drop(&mut self) {
        if self.is_arriving
            && !self.body.is_end_stream()
            && let Ok(runtime) = Handle::try_current()
        {
            let mut body = std::mem::take(&mut self.body);
            runtime.spawn(timeout(REST_WITHIN, async move {
                while let Some(Ok(_)) = body.frame().await {}
            }));
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::{StreamExt, stream};

    use super::*;

    #[tokio::test]
    async fn a_stalled_body_fails_after_what_has_arrived() {
        let pieces = stream::iter([Ok::<_, String>("start")]).chain(stream::pending());
        let mut body = Discarding {
            body: Body::from_stream(pieces),
            is_arriving: true,
            silence_max: Duration::ZERO,
            silence: None,
        };
        assert!(body.frame().await.unwrap().is_ok());
        let error = body.frame().await.unwrap().unwrap_err();
        assert_eq!(error.to_string(), "nothing arrived for 0 s");
    }
}
