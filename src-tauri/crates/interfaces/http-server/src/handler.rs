//! Gives all handlers one type. axum compiles its services, futures and layers again for each type of handler, which
//! takes minutes for a few hundred routes.

use std::sync::Arc;

use axum::extract::Request;
use axum::handler::Handler;
use axum::response::Response;
use futures_util::future::BoxFuture;

type Answer = BoxFuture<'static, Response>;

/// Any handler of a router with the state `S`.
#[derive(Clone)]
pub struct BoxedHandler<S>(Arc<dyn Fn(Request, S) -> Answer + Send + Sync>);

/// Hides the type of a handler: `get(boxed(list))` answers as `get(list)` does.
pub fn boxed<T, S>(handler: impl Handler<T, S, Future = Answer>) -> BoxedHandler<S> {
    BoxedHandler(Arc::new(move |request, state| {
        handler.clone().call(request, state)
    }))
}

impl<S: Clone + 'static> Handler<(), S> for BoxedHandler<S> {
    type Future = Answer;

    fn call(self, request: Request, state: S) -> Answer {
        (self.0)(request, state)
    }
}
