//! `kinfolio edit`: applies one change to all selected photos.

use clap::Args;
use kinfolio_api_types::State;
use kinfolio_api_types::change::{ChangeBody, EditsBody, EditsDone};

use super::chosen::{NameMatch, PhotoSelection, chosen};
use super::search::{did_you_mean, with_query};
use crate::api::Api;
use crate::arguments::{OnOff, query};
use crate::failure::Result;
use crate::output::{Output, PASSED_ON, counted, grouped, print_error};
use crate::sharing;

#[derive(Debug, Args)]
pub(crate) struct EditArgs {
    /// Photo ids or file names, or one query, which matches names exactly; all selected photos change together
    #[arg(required = true, value_name = "QUERY-or-ID", value_parser = query)]
    pub(crate) photos: Vec<String>,
    /// Add a tag; may be repeated
    #[arg(long = "add-tag", value_name = "T")]
    pub(crate) add_tags: Vec<String>,
    /// Remove a tag; may be repeated
    #[arg(long = "remove-tag", value_name = "T")]
    pub(crate) remove_tags: Vec<String>,
    /// Add to an album; may be repeated
    #[arg(long = "add-album", value_name = "A")]
    pub(crate) add_albums: Vec<String>,
    /// Remove from an album; may be repeated
    #[arg(long = "remove-album", value_name = "A")]
    pub(crate) remove_albums: Vec<String>,
    /// Add a person; may be repeated
    #[arg(long = "add-person", value_name = "P")]
    pub(crate) add_people: Vec<String>,
    /// Remove a person; may be repeated
    #[arg(long = "remove-person", value_name = "P")]
    pub(crate) remove_people: Vec<String>,
    /// Set a custom field, or remove its value if none is given; may be repeated
    #[arg(long = "field", value_name = "K=V", value_parser = field)]
    pub(crate) fields: Vec<(String, Option<String>)>,
    /// Mark or unmark as a favourite
    #[arg(long, value_name = "on|off")]
    pub(crate) favorite: Option<OnOff>,
    /// Move to the trash, or restore from it
    #[arg(long, value_name = "on|off")]
    pub(crate) trash: Option<OnOff>,
    /// Hide from the app, phones, links and tokens, or show again. Asks about their copies. This does not encrypt
    #[arg(long, value_name = "on|off")]
    pub(crate) hide: Option<OnOff>,
    /// Leave out of the timeline, or put back
    #[arg(long, value_name = "on|off")]
    pub(crate) archive: Option<OnOff>,
    /// Set the caption; an empty one removes it
    #[arg(long, value_name = "S", allow_hyphen_values = true)]
    pub(crate) caption: Option<String>,
    /// Set the title; an empty one removes it
    #[arg(long, value_name = "S", allow_hyphen_values = true)]
    pub(crate) title: Option<String>,
    /// Set the rating, 0 (none) to 5
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(0..=5))]
    pub(crate) rating: Option<u8>,
    /// Set the capture time, for example 2019-07-12T10:20:30+02:00, 2019-07-12 or 1965
    #[arg(long, value_name = "T")]
    pub(crate) taken: Option<String>,
    /// Set the position in degrees, for example 48.8583,2.2945
    #[arg(long, value_name = "LAT,LON", allow_hyphen_values = true, value_parser = position)]
    pub(crate) position: Option<[f64; 2]>,
    /// Do not ask if search words select several photos, and share photos that are put into a shared album
    #[arg(long)]
    pub(crate) yes: bool,
}

/// The text does not have the form `NAME=VALUE`.
#[derive(Debug, thiserror::Error)]
#[error("write NAME=VALUE, or NAME= to remove the value")]
struct NotAField;

fn field(text: &str) -> Result<(String, Option<String>), NotAField> {
    let (name, value) = text.split_once('=').ok_or(NotAField)?;
    let value = Some(value.to_owned()).filter(|value| !value.is_empty());
    Ok((name.to_owned(), value))
}

/// The text is not a position.
#[derive(Debug, thiserror::Error)]
#[error(
    "write latitude,longitude in degrees, from -90 to 90 and from -180 to 180, for example 48.8583,2.2945"
)]
struct NotAPosition;

fn position(text: &str) -> Result<[f64; 2], NotAPosition> {
    let parts = text.split_once(',').and_then(|(lat, lon)| {
        Some([
            lat.trim().parse::<f64>().ok()?,
            lon.trim().parse::<f64>().ok()?,
        ])
    });
    match parts {
        Some([lat, lon]) if (-90.0..=90.0).contains(&lat) && (-180.0..=180.0).contains(&lon) => {
            Ok([lat, lon])
        }
        _ => Err(NotAPosition),
    }
}

pub(crate) async fn run(api: &Api, args: &EditArgs, output: &Output) -> Result<()> {
    let mut done = apply(api, args, output).await?;
    if args.hide.is_some_and(Into::into) {
        super::older_devices::warn_of_access(api).await;
    }
    if !done.shown_copies.is_empty() {
        done = hide_copies(api, done, output, args.yes).await?;
    }
    output.print(&done, describe)
}

/// Offers to hide the copies of the photos that `done` has hidden. Those photos stay hidden whatever the answer is,
/// because a refusal would leave them on show.
async fn hide_copies(api: &Api, done: EditsDone, output: &Output, yes: bool) -> Result<EditsDone> {
    if !yes {
        let count = done.shown_copies.len() as u64;
        let copies = counted(
            count,
            "copy of these photos is",
            "copies of these photos are",
        );
        print_error(&format!("kinfolio: {copies} still shown:"));
        for id in &done.shown_copies {
            print_error(&format!("  {id}"));
        }
        if !output.asks(yes) {
            print_error("kinfolio: to hide the copies too, repeat the command with --yes");
            return Ok(done);
        }
        if output.agreed("Hide the copies too?").await.is_err() {
            return Ok(done);
        }
    }
    let body = serde_json::json!({ "ids": done.shown_copies, "change": { "hidden": true } });
    let more: EditsDone = api.post("/api/v1/edits", &body).await?;
    Ok(EditsDone {
        photos: done.photos + more.photos,
        // What only resembles a copy is no copy of the photos that were named.
        shown_copies: Vec::new(),
        ..more
    })
}

async fn apply(api: &Api, args: &EditArgs, output: &Output) -> Result<EditsDone> {
    let change = ChangeBody {
        accepted: None,
        version: None,
        add_tags: args.add_tags.clone(),
        remove_tags: args.remove_tags.clone(),
        add_albums: args.add_albums.clone(),
        remove_albums: args.remove_albums.clone(),
        add_people: args.add_people.clone(),
        remove_people: args.remove_people.clone(),
        caption: args.caption.clone(),
        title: args.title.clone(),
        rating: args.rating,
        favorite: args.favorite.map(Into::into),
        taken_at: args.taken.clone(),
        position: args.position.map(Some),
        fields: args.fields.iter().cloned().collect(),
        trash: args.trash.map(Into::into),
        hidden: args.hide.map(Into::into),
        archived: args.archive.map(Into::into),
        separate: None,
        faces: Vec::new(),
        adjustments: None,
    };
    let meant = match change.trash {
        Some(false) => NameMatch::Trashed,
        _ => NameMatch::Kept,
    };
    let (ids, query) = match chosen(api, &args.photos, meant).await? {
        PhotoSelection::Photos(ids) => (Some(ids), None),
        PhotoSelection::QueryWords(words) => {
            words.are_meant(api, output, args.yes).await?;
            (None, Some(words.query))
        }
    };
    let body = EditsBody {
        ids,
        query,
        except: None,
        group: false,
        change,
    };
    let query = body.query.clone().unwrap_or_default();
    let done = sharing::edit(api, &body, output, args.yes).await;
    done.map_err(|failure| with_query(failure, &query))
}

fn describe(done: &EditsDone) -> String {
    let photos = counted(done.photos, "photo", "photos");
    match (done.photos, done.state) {
        (0, _) => format!(
            "No photo matches; nothing was changed.\n{}",
            did_you_mean(&done.did_you_mean)
        ),
        (_, State::Committed) => {
            format!("{photos} changed in block {}.\n", grouped(done.height))
        }
        (_, State::Pending) => {
            format!("{photos} changed here; {PASSED_ON}.\n")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions() {
        let check = |text: &str, expect: Option<[f64; 2]>| {
            assert_eq!(position(text).ok(), expect, "{text}");
        };
        check("48.8583,2.2945", Some([48.8583, 2.2945]));
        check("-33.9, -180", Some([-33.9, -180.0]));
        check("91,0", None);
        check("0,180.1", None);
        check("NaN,0", None);
        check("1", None);
        check("1,2,3", None);
    }

    #[test]
    fn fields() {
        let check = |text: &str, expect: Option<(&str, Option<&str>)>| {
            let got = field(text).ok();
            let got = got
                .as_ref()
                .map(|(name, value)| (name.as_str(), value.as_deref()));
            assert_eq!(got, expect, "{text}");
        };
        check("box=a=b", Some(("box", Some("a=b"))));
        check("box=", Some(("box", None)));
        check("box", None);
    }
}
