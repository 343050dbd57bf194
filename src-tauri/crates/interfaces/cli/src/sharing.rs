//! Asks before photos are put into a shared album and published.

use kinfolio_api_types::change::{EditsBody, EditsDone};
use kinfolio_api_types::links::Links;
use kinfolio_library::messages::Message;

use crate::api::Api;
use crate::failure::{Failure, Result};
use crate::output::{Output, print_error, safe};

/// Sends an edit. If it puts photos into a shared album, they are published only with `yes` or if a person agrees.
pub(crate) async fn edit(
    api: &Api,
    body: &EditsBody,
    output: &Output,
    yes: bool,
) -> Result<EditsDone> {
    let send = async |query: &str| {
        api.with_progress(api.post(&format!("/api/v1/edits{query}"), body))
            .await
    };
    match send("?share=ask").await {
        Err(Failure::Api(problem)) if problem.code == "shown_through_link" => {
            let said = problem
                .said
                .map(|said| Message::quoted(said.sentence, said.values));
            let warning = said.map_or(problem.detail, |said| said.to_string());
            send(ask(&warning, output, yes).await?).await
        }
        done => done,
    }
}

/// Asks before an import into these albums, if any has a link. Returns the query of the request.
pub(crate) async fn before_import(
    api: &Api,
    albums: &[String],
    output: &Output,
    yes: bool,
) -> Result<&'static str> {
    if albums.is_empty() {
        return Ok("");
    }
    let Links { links, .. } = api.get("/api/v1/links").await?;
    let named = links
        .iter()
        .filter(|link| !link.expired && albums.iter().any(|album| album.trim() == link.album));
    let mut shared = Vec::from_iter(named.map(|link| link.album.as_str()));
    shared.dedup();
    if shared.is_empty() {
        return Ok("");
    }
    let warning = format!(
        "everybody with a link to “{}” will see these photos",
        shared.join(", ")
    );
    ask(&warning, output, yes).await
}

/// Returns the query that publishes a change, or none for a script without `yes`.
async fn ask(warning: &str, output: &Output, yes: bool) -> Result<&'static str> {
    if !yes && !output.asks(yes) {
        print_error(
            "kinfolio: the album has a link, and these photos are not shared yet: add --yes, or run `kinfolio held`",
        );
        return Ok("");
    }
    print_error(&format!("kinfolio: with this change, {}", safe(warning)));
    if output.asks(yes) {
        output.agreed("Continue?").await?;
    }
    Ok("?share=yes")
}
