//! Warns before a change shows more photos to the visitors of a link.

use hyper::Method;
use kinfolio_api_types::change::EditsDone;
use kinfolio_api_types::links::Links;
use kinfolio_library::messages::Message;
use serde::Serialize;

use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::{Output, print_error, safe};

/// Sends a change. If a link would show more photos, it says so, and goes on only with `yes` or if people agree.
pub(crate) async fn send(
    api: &Api,
    (method, path): (Method, &str),
    body: &impl Serialize,
    output: &Output,
    yes: bool,
) -> Result<EditsDone> {
    let asking = format!("{path}?share=ask");
    let agreed = format!("{path}?share=yes");
    let problem = match api
        .with_progress(api.send(method.clone(), &asking, body))
        .await
    {
        Err(Failure::Api(problem)) if problem.code == "shown_through_link" => problem,
        done => return done,
    };
    let said = problem
        .said
        .map(|said| Message::quoted(said.sentence, said.values));
    warn(
        &said.map_or(problem.detail, |said| said.to_string()),
        output,
        yes,
    )
    .await?;
    api.with_progress(api.send(method, &agreed, body)).await
}

/// The same for an import into these albums, which asks only at a terminal.
pub(crate) async fn before_import(api: &Api, albums: &[String], output: &Output) -> Result<()> {
    for album in albums {
        // A node of the first release has no links.
        let links = api.get::<Links>("/api/v1/links").await;
        let mut links = links.into_iter().flat_map(|all| all.links);
        if links.any(|link| !link.expired && link.album == album.trim()) {
            let warning = format!("everybody with a link to “{album}” will see these photos");
            warn(&warning, output, !output.asks(false)).await?;
        }
    }
    Ok(())
}

async fn warn(warning: &str, output: &Output, yes: bool) -> Result<()> {
    print_error(&format!("kinfolio: with this change, {}", safe(warning)));
    if output.asks(yes) {
        output.agreed("Continue?").await
    } else {
        yes.then_some(()).ok_or(Failure::NotShared)
    }
}
