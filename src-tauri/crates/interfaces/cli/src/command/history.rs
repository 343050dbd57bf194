//! `kinfolio show --history`: prints every edit of one photo, and conflicting values.

use std::fmt::Write;

use kinfolio_api_types::change::VersionEvent;
use kinfolio_api_types::change::{ChangeBody, MovedBody};
use kinfolio_api_types::faces::{FaceMarkBody, FaceVerdict};
use kinfolio_api_types::history::{ConflictBody, History, HistoryItem, WrittenBody};
use serde_json::Value;

use crate::api::Api;
use crate::failure::Result;
use crate::output::{Output, grouped, push_line, safe};

pub(super) async fn show(api: &Api, path: &str, output: &Output) -> Result<()> {
    let history: History = api.get(&format!("{path}/history")).await?;
    output.print(&history, describe)
}

fn describe(history: &History) -> String {
    let mut text = String::new();
    for entry in &history.entries {
        let at = entry.at.as_deref().or(entry.decided_at.as_deref());
        let block = entry.height.map_or_else(
            || "pending".to_owned(),
            |height| format!("block {}", grouped(height)),
        );
        push_line!(
            text,
            "{:<24}  {:<12}  {}: {}",
            at.unwrap_or("-"),
            block,
            safe(entry.device_name.as_deref().unwrap_or(&entry.device)),
            safe(&done(entry))
        );
        for one in &entry.unseen {
            push_line!(text, "    made without knowing {}", safe(&by(one)));
        }
    }
    text
}

fn done(entry: &HistoryItem) -> String {
    match (entry.what.as_str(), &entry.change) {
        ("changed", Some(change)) if entry.kept => {
            let rest = ChangeBody {
                trash: None,
                ..change.clone()
            };
            [vec!["chosen to keep".to_owned()], changed(&rest)]
                .concat()
                .join(", ")
        }
        ("added_again", Some(said)) if entry.kept => {
            format!("a look-alike had: {}", changed(said).join(", "))
        }
        ("changed", Some(change)) => changed(change).join(", "),
        ("relabelled", _) => relabelled(entry.label.as_ref()),
        ("undone", _) => "undid a change".to_owned(),
        ("added_again", Some(said)) => {
            format!(
                "added it again; file metadata: {}",
                changed(said).join(", ")
            )
        }
        ("reread", Some(said)) => {
            format!("read the file again: {}", changed(said).join(", "))
        }
        ("file_changed", Some(said)) => match changed(said).join(", ") {
            values if values.is_empty() => "another program changed the file".to_owned(),
            values => format!("another program changed the file: {values}"),
        },
        ("added_again", None) => "added it again".to_owned(),
        (what, _) => what.to_owned(),
    }
}

/// Describes the change of a label.
pub(super) fn relabelled(label: Option<&MovedBody>) -> String {
    let Some(MovedBody { list, from, to }) = label else {
        return "renamed a label".to_owned();
    };
    match (from, to) {
        (None, Some(to)) => format!("created the {list} “{to}”"),
        (Some(from), Some(to)) if from == to => format!("changed the {list} “{to}”"),
        (Some(from), Some(to)) => format!("renamed the {list} “{from}” to “{to}”"),
        (Some(from), None) => format!("removed the {list} “{from}”"),
        (None, None) => format!("changed a {list}"),
    }
}

fn face(mark: &FaceMarkBody) -> String {
    let name = mark.name.as_deref().unwrap_or_default();
    match mark.verdict {
        FaceVerdict::Is => format!("a face is {name}"),
        FaceVerdict::IsNot => format!("a face is not {name}"),
        FaceVerdict::Group => "a face put into a group".to_owned(),
        FaceVerdict::Hidden => "a face hidden".to_owned(),
        FaceVerdict::Shown => "a face shown again".to_owned(),
        FaceVerdict::Cover => "a face chosen as cover".to_owned(),
    }
}

/// Describes a change, one part for each field.
pub(super) fn changed(change: &ChangeBody) -> Vec<String> {
    let ChangeBody {
        add_tags,
        remove_tags,
        add_albums,
        remove_albums,
        add_people,
        remove_people,
        fields,
        caption,
        title,
        rating,
        favorite,
        taken_at,
        position,
        trash,
        hidden,
        archived,
        separate,
        adjustments,
        faces,
        accepted,
        version,
    } = change;
    let mut parts: Vec<String> = faces.iter().map(face).collect();
    // Separating a version also answers Tidy up, which nobody has asked for.
    parts.extend(accepted.filter(|_| version.is_none()).map(|accepted| {
        format!(
            "{} a proposal",
            if accepted { "accepted" } else { "dismissed" }
        )
    }));
    let lists = [
        (add_tags, "+#", ""),
        (remove_tags, "-#", ""),
        (add_albums, "added to the album “", "”"),
        (remove_albums, "removed from the album “", "”"),
        (add_people, "with ", ""),
        (remove_people, "without ", ""),
    ];
    for (labels, before, behind) in lists {
        const NAMED_MAX: usize = 5;
        parts.extend(
            labels
                .iter()
                .take(NAMED_MAX)
                .map(|label| format!("{before}{label}{behind}")),
        );
        if labels.len() > NAMED_MAX {
            parts.push(format!(
                "and {} more",
                crate::output::grouped((labels.len() - NAMED_MAX) as u64)
            ));
        }
    }
    parts.extend(fields.iter().map(|(name, value)| match value {
        Some(value) => format!("{name} “{value}”"),
        None => format!("no {name}"),
    }));
    parts.extend(
        caption
            .as_ref()
            .map(|caption| format!("caption “{caption}”")),
    );
    parts.extend(title.as_ref().map(|title| format!("title “{title}”")));
    parts.extend(rating.map(|rating| format!("rating {rating}")));
    parts.extend(favorite.map(|on| if on { "favourite" } else { "not a favourite" }.to_owned()));
    parts.extend(taken_at.as_ref().map(|at| format!("taken {at}")));
    parts.extend(position.as_ref().map(|place| match place {
        Some([lat, lon]) => format!("position {lat:.6}, {lon:.6}"),
        None => "no position".to_owned(),
    }));
    parts.extend(trash.map(|on| {
        if on {
            "moved to the trash"
        } else {
            "restored from the trash"
        }
        .to_owned()
    }));
    parts.extend(hidden.map(|on| if on { "hidden" } else { "not hidden" }.to_owned()));
    parts.extend(archived.map(|on| if on { "archived" } else { "not archived" }.to_owned()));
    parts.extend(separate.map(|on| {
        if on {
            "shown on its own"
        } else {
            "shown with the files that belong to it"
        }
        .to_owned()
    }));
    parts.extend(adjustments.map(adjusted));
    parts.extend(version.map(|event| version_event(event).to_owned()));
    parts
}

fn version_event(event: VersionEvent) -> &'static str {
    match event {
        VersionEvent::Edited => "an edited picture",
        VersionEvent::Used => "another version is shown",
        VersionEvent::Separated => "a version became another photo",
        VersionEvent::Joined => "joined with an earlier photo",
    }
}

fn adjusted(how: kinfolio_api_types::adjustments::AdjustmentsBody) -> String {
    let parts = [
        (how.rotate != 0).then(|| format!("rotated by {}°", how.rotate)),
        (how.straighten.abs() > 0.0).then(|| format!("straightened by {}°", how.straighten)),
        how.crop.map(|_| "cropped".to_owned()),
        how.tone.map(|_| "improved".to_owned()),
        how.channels.map(|_| "colours restored".to_owned()),
        how.brightness
            .map(|amount| format!("brightness {amount:+}")),
        how.contrast.map(|amount| format!("contrast {amount:+}")),
        how.warmth.map(|amount| format!("warmth {amount:+}")),
    ];
    let text = parts.into_iter().flatten().collect::<Vec<_>>().join(", ");
    if text.is_empty() {
        "reset to the original".to_owned()
    } else {
        text
    }
}

/// Describes both values of a conflict, and how to choose the other one.
pub(super) fn conflict(id: &str, conflict: &ConflictBody) -> String {
    let others: Vec<_> = conflict.replaced.iter().map(by).collect();
    let mut text = format!(
        "{} is the current value; it replaced {}",
        by(&conflict.kept),
        others.join(" and ")
    );
    let option = match conflict.field.as_str() {
        "caption" => Some("--caption".to_owned()),
        "title" => Some("--title".to_owned()),
        "rating" => Some("--rating".to_owned()),
        "taken_at" => Some("--taken".to_owned()),
        "position" => Some("--position".to_owned()),
        "favorite" => Some("--favorite".to_owned()),
        "trash" => Some("--trash".to_owned()),
        field => field
            .strip_prefix("fields.")
            .map(|name| format!("--field {name}=")),
    };
    if let Some(option) = option {
        let _ = write!(text, "; to choose: kinfolio edit {id} {option} …");
    }
    text
}

/// Describes a value and who set it.
fn by(written: &WrittenBody) -> String {
    let device = written.device_name.as_deref().unwrap_or(&written.device);
    let value = match (written.field.as_str(), &written.value) {
        ("trash", Value::Bool(true)) => "“in the trash”".to_owned(),
        ("trash", Value::Bool(false)) => "“not in the trash”".to_owned(),
        ("favorite", Value::Bool(true)) => "“favourite”".to_owned(),
        ("favorite", Value::Bool(false)) => "“not a favourite”".to_owned(),
        (field, Value::String(text)) => format!("{field} “{text}”"),
        (field, other) => format!("{field} {other}"),
    };
    format!("{value} by {device}")
}
