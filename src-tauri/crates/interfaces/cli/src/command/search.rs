//! `kinfolio search`.

use std::io::{self};

use clap::Args;
use kinfolio_api_types::export::ListBody;
use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_api_types::search::{AlternativeBody, SearchResults};
use kinfolio_environment::stdout;
use kinfolio_library::query::AS_SHOWN;

use crate::api::{Api, with_parameters};
use crate::arguments::query;
use crate::failure::{Failure, Result};
use crate::output::{Output, SafeLines, counted, grouped, print_error, push_line, safe};

#[derive(Debug, Args)]
pub(crate) struct SearchArgs {
    /// The query [default: every photo that is not in the trash]
    #[arg(value_name = "QUERY", value_parser = query)]
    pub(crate) query: Vec<String>,
    /// Maximum number of photos to list, at most 20,000 [default: 100, or all with --csv]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=20_000))]
    pub(crate) limit: Option<u32>,
    /// Print a table for spreadsheets, with one record for each photo
    #[arg(long)]
    pub(crate) csv: bool,
    /// With --csv: write `1,5;2` instead of `1.5,2`, for Excel in countries with a decimal comma
    #[arg(long, requires = "csv")]
    pub(crate) decimal_comma: bool,
    /// List the further photos that a model takes for what the query describes, in place of the matches
    #[arg(long, conflicts_with = "csv")]
    pub(crate) guesses: bool,
}

/// Default number of photos to list.
const LIMIT: u32 = 100;

pub(crate) async fn run(api: &Api, args: &SearchArgs, output: &Output) -> Result<()> {
    let query = args.query.join(" ");
    if args.csv {
        warn_if_behind(api).await;
        return list(api, &query, args).await;
    }
    let limit = args.limit.unwrap_or(LIMIT);
    // The status takes about as long as a search, so neither waits for the other.
    let ((), results) = tokio::join!(warn_if_behind(api), find(api, &query, limit, args.guesses));
    let mut results = results?;
    // A program would take guesses for matches.
    let is_person = !output.is_json() && stdout().is_terminal();
    if args.guesses || !is_person || results.descriptions.is_empty() {
        output.print(&results, describe)?;
        if !is_person && !output.is_json() {
            hints(&results).lines().for_each(print_error);
        }
        if !args.guesses
            && !output.is_json()
            && results.total == 0
            && !results.descriptions.is_empty()
        {
            output.flush()?;
            print_error(
                "kinfolio: to list the photos that may fit this description, add --guesses",
            );
        }
        return Ok(());
    }
    let has_matches = results.total > 0;
    if has_matches {
        output.print(&results, describe)?;
        output.flush()?;
    }
    match find(api, &query, limit, true).await {
        Ok(guesses) if guesses.total > 0 => {
            let heading = if has_matches {
                "\nThese may also fit:"
            } else {
                "These may fit:"
            };
            return output.print(&guesses, |guesses| {
                format!("{heading}\n{}", describe(guesses))
            });
        }
        Err(failure) if !has_matches => print_error(&format!("kinfolio: {failure}")),
        Ok(guesses) => results.without = guesses.without,
        Err(_) => {}
    }
    if has_matches {
        Ok(())
    } else {
        output.print(&results, describe)
    }
}

/// Warns if a running node's search has not caught up with a large change or import.
async fn warn_if_behind(api: &Api) {
    if api.is_running_node()
        && let Ok(ledger) = api.get::<LedgerStatus>("/api/v1/ledger").await
        && (ledger.indexing.is_some() || ledger.changing.is_some())
    {
        print_error(
            "kinfolio: the search is catching up with many changes, so its results can be outdated",
        );
    }
}

/// Prints the results as CSV.
async fn list(api: &Api, query: &str, args: &SearchArgs) -> Result<()> {
    let is_everything = query.trim().is_empty() && args.limit.is_none();
    // A list is an export, which would match exactly.
    let matching = if is_everything { "" } else { AS_SHOWN };
    let body = ListBody {
        query: Some(format!("{matching}{query}")),
        limit: args.limit.map(u64::from),
        decimal_comma: args.decimal_comma,
        ..ListBody::default()
    };
    let mut out: Box<dyn io::Write + Send> = if stdout().is_terminal() {
        Box::new(SafeLines::new(stdout()))
    } else {
        Box::new(stdout())
    };
    let listed = api.copy("/api/v1/photo-list", &body, &mut out).await;
    listed.map_err(|failure| with_query(failure, query))?;
    if is_everything && let hidden @ 1.. = find(api, "is:hidden", 1, false).await?.total {
        let hidden = counted(hidden, "hidden photo", "hidden photos");
        print_error(&format!("kinfolio: the list includes {hidden}"));
    }
    Ok(())
}

/// Fetches the first results. An error in the query is shown with its position.
async fn find(api: &Api, query: &str, limit: u32, guesses: bool) -> Result<SearchResults> {
    let limit = limit.to_string();
    let mut parameters = vec![("q", query), ("limit", limit.as_str())];
    parameters.extend(guesses.then_some(("guesses", "true")));
    let path = with_parameters("/api/v1/search", &parameters);
    api.with_progress(api.get(&path))
        .await
        .map_err(|failure| with_query(failure, query))
}

/// Adds the query to an error about it.
pub(crate) fn with_query(failure: Failure, query: &str) -> Failure {
    match failure {
        Failure::Api(problem) if problem.code == "bad_query" => Failure::BadQuery {
            query: query.to_owned(),
            problem,
        },
        other => other,
    }
}

fn describe(results: &SearchResults) -> String {
    let mut text = String::new();
    for photo in &results.photos {
        let when = photo
            .taken_at
            .get(..16)
            .unwrap_or(&photo.taken_at)
            .replace('T', " ");
        let stars = "*".repeat(photo.rating.into());
        let tags: Vec<String> = photo
            .tags
            .iter()
            .map(|tag| format!("#{}", safe(tag)))
            .collect();
        let line = format!(
            "{}  {when}  {}  {stars} {}",
            photo.id,
            safe(&photo.name),
            tags.join(" ")
        );
        push_line!(text, "{}", line.trim_end());
    }
    if stdout().is_terminal() {
        text += &hints(results);
    }
    let shown = results.photos.len() as u64;
    match results.total {
        0 => push_line!(text, "No photo matches."),
        total if shown < total => {
            let total = counted(total, "photo", "photos");
            push_line!(text, "{} of {total} (more with --limit)", grouped(shown));
        }
        total => push_line!(text, "{}", counted(total, "photo", "photos")),
    }
    text
}

/// One line for each query that the user may have meant.
pub(super) fn did_you_mean(others: &[AlternativeBody]) -> String {
    let mut text = String::new();
    for other in others {
        push_line!(text, "Did you mean `{}`?", safe(&other.query));
    }
    text
}

/// What may help to find more. A program that reads the lines of photos must not get it among them.
fn hints(results: &SearchResults) -> String {
    let mut text = did_you_mean(&results.did_you_mean);
    for phrase in results.phrases.iter().filter(|phrase| !phrase.quoted) {
        let words = safe(&phrase.text);
        match &phrase.term {
            Some(term) => push_line!(
                text,
                "`{words}` also means {term}. Put it in quotes to search only texts."
            ),
            None => push_line!(
                text,
                "`{words}` is no day of the calendar, so only texts were searched."
            ),
        }
    }
    if results.only_small_words {
        push_line!(
            text,
            "These words only connect others. Add a name, a place, a date, or what the photo shows."
        );
    }
    for shorter in &results.without {
        let found = counted(shorter.total, "photo", "photos");
        push_line!(
            text,
            "Without `{}`, the search finds {found}.",
            safe(&shorter.part)
        );
    }
    text
}
