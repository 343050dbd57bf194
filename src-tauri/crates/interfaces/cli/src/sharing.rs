//! Warns before a change shows more photos to the visitors of a link.

use hyper::Method;
use kinfolio_api_types::change::EditsDone;
use kinfolio_api_types::links::Links;
use kinfolio_library::messages::Message;
use serde::Serialize;
use serde::de::DeserializeOwned;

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
    match attempt(api, &method, &format!("{path}?share=ask"), body).await? {
        Ok(done) => Ok(done),
        Err(warning) => agree(api, (method, path), body, &warning, output, yes).await,
    }
}

/// The same for a change that needs consent only if a link would show a photo that is hidden or in the trash.
pub(crate) async fn send_unasked<T: DeserializeOwned>(
    api: &Api,
    (method, path): (Method, &str),
    body: &impl Serialize,
    output: &Output,
    yes: bool,
) -> Result<T> {
    match attempt(api, &method, path, body).await? {
        Ok(done) => Ok(done),
        Err(warning) => agree(api, (method, path), body, &warning, output, yes).await,
    }
}

/// The same for a script that has chosen the photos itself. It gets the warning that a person would be asked about.
pub(crate) async fn send_warned(
    api: &Api,
    (method, path): (Method, &str),
    body: &impl Serialize,
    output: &Output,
) -> Result<EditsDone> {
    let warning = match attempt(api, &method, &format!("{path}?share=ask"), body).await? {
        Ok(done) => return Ok(done),
        Err(warning) => warning,
    };
    warn(&warning, output, true).await?;
    attempt(api, &method, path, body)
        .await?
        .or(Err(Failure::NotShared))
}

/// The result of a request, or the warning with which it was refused.
async fn attempt<T: DeserializeOwned>(
    api: &Api,
    method: &Method,
    path: &str,
    body: &impl Serialize,
) -> Result<std::result::Result<T, String>> {
    match api
        .with_progress(api.send(method.clone(), path, body))
        .await
    {
        Err(Failure::Api(problem)) if problem.code == "shown_through_link" => {
            let said = problem
                .said
                .map(|said| Message::quoted(said.sentence, said.values));
            Ok(Err(said.map_or(problem.detail, |said| said.to_string())))
        }
        done => done.map(Ok),
    }
}

async fn agree<T: DeserializeOwned>(
    api: &Api,
    (method, path): (Method, &str),
    body: &impl Serialize,
    warning: &str,
    output: &Output,
    yes: bool,
) -> Result<T> {
    warn(warning, output, yes).await?;
    let agreed = format!("{path}?share=yes");
    api.with_progress(api.send(method, &agreed, body)).await
}

/// Warns before an import into these albums. It asks only at a terminal.
pub(crate) async fn before_import(api: &Api, albums: &[String], output: &Output) -> Result<()> {
    if albums.is_empty() {
        return Ok(());
    }
    let Links { links, .. } = api.get("/api/v1/links").await?;
    for album in albums {
        if links
            .iter()
            .any(|link| !link.expired && link.album == album.trim())
        {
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
