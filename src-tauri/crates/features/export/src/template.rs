//! Builds the path of an exported photo from a template such as `{yyyy}/{mm}/{name}`.
//!
//! The values come from other people's files and devices, so they can never create a folder or lead out of the target.
//! An album called `../../etc` becomes the single name `_.._etc`. Only the slashes in the template separate folders.

use std::path::PathBuf;
use std::str::FromStr;

use kinfolio_catalog::PhotoFile;

/// The default template: all photos in the folder itself, under their own names.
pub const TEMPLATE: &str = "{name}";

/// Longest name of a file or folder in bytes. Leaves room for a number and `.xmp`.
const NAME_BYTES_MAX: usize = 220;

/// The allowed placeholders.
const PLACEHOLDERS: [&str; 9] = [
    "name", "stem", "ext", "id", "yyyy", "mm", "dd", "album", "folder",
];

/// A path with placeholders, such as `{yyyy}/{mm}/{name}`.
#[derive(Clone, Debug, derive_more::Display)]
#[display("{text}")]
pub struct Template {
    /// The template as the user wrote it.
    text: String,
    /// The folders and the file name, each split into pieces.
    components: Vec<Vec<Piece>>,
    /// Whether the path begins with the folders in which the photo was found.
    has_folders: bool,
}

/// A piece of one folder's or file's name in a template.
#[derive(Clone, Debug)]
enum Piece {
    Text(String),
    Placeholder(String),
}

/// An invalid template.
#[derive(Debug, thiserror::Error)]
pub enum ParseTemplateError {
    /// An unknown placeholder.
    #[error(
        "`{{{0}}}` is not a placeholder: use {{yyyy}}, {{mm}}, {{dd}}, {{name}}, {{stem}}, {{ext}}, {{id}}, {{album}} or {{folder}}"
    )]
    Hole(String),
    /// A brace that is not closed.
    #[error("a `{{` is not closed: add the closing brace")]
    Open,
    /// A component of the path is empty, `.` or `..`, so the path could lead out of the folder.
    #[error(
        "a part of the path is empty, `.` or `..`: write a path relative to the export folder, such as {{yyyy}}/{{name}}"
    )]
    InvalidComponent,
}

impl FromStr for Template {
    type Err = ParseTemplateError;

    fn from_str(text: &str) -> Result<Template, ParseTemplateError> {
        let components = text
            .split(std::path::is_separator)
            .map(|component| match component {
                "" | "." | ".." => Err(ParseTemplateError::InvalidComponent),
                component => pieces(component),
            });
        let components = components.collect::<Result<_, _>>()?;
        let text = text.to_owned();
        Ok(Template {
            text,
            components,
            has_folders: false,
        })
    }
}

/// Splits one component of a template into texts and placeholders.
fn pieces(component: &str) -> Result<Vec<Piece>, ParseTemplateError> {
    let mut pieces = Vec::new();
    let mut rest = component;
    while let Some((text, following)) = rest.split_once('{') {
        let (placeholder, following) = following.split_once('}').ok_or(ParseTemplateError::Open)?;
        if !PLACEHOLDERS.contains(&placeholder) {
            return Err(ParseTemplateError::Hole(
                placeholder.chars().take(40).collect(),
            ));
        }
        pieces.push(Piece::Text(text.to_owned()));
        pieces.push(Piece::Placeholder(placeholder.to_owned()));
        rest = following;
    }
    pieces.push(Piece::Text(rest.to_owned()));
    Ok(pieces)
}

impl Default for Template {
    fn default() -> Self {
        Self {
            text: TEMPLATE.to_owned(),
            components: vec![pieces(TEMPLATE).unwrap_or_default()],
            has_folders: false,
        }
    }
}

impl Template {
    /// The template that gives each photo its own name, below the folders in which it was found.
    pub fn as_found() -> Self {
        Self {
            has_folders: true,
            ..Self::default()
        }
    }

    /// Whether it has the placeholder `{album}`.
    pub fn has_album(&self) -> bool {
        self.text.contains("{album}")
    }

    /// The path of a photo relative to the export folder. A `number` above 1 is added to the file name, as in
    /// `IMG_1 (2).JPG`.
    pub(crate) fn path(&self, photo: &PhotoFile, album: &str, number: u32) -> PathBuf {
        let folders = photo
            .folder
            .split('/')
            .filter(|name| self.has_folders && !name.is_empty());
        let mut path = PathBuf::from_iter(folders.map(|name| safe_name(name, 1, "_")));
        for (position, component) in (1..).zip(&self.components) {
            let mut name = String::new();
            for piece in component {
                match piece {
                    Piece::Text(text) => name.push_str(text),
                    Piece::Placeholder(placeholder) => {
                        name.push_str(&placeholder_value(placeholder, photo, album));
                    }
                }
            }
            let is_file_name = position == self.components.len();
            // A folder whose name would be empty is left out.
            if !is_file_name && name.trim().is_empty() {
                continue;
            }
            let number = if is_file_name { number } else { 1 };
            path.push(safe_name(&name, number, &photo.id.to_string()));
        }
        path
    }
}

/// The value of a placeholder for a photo.
fn placeholder_value(placeholder: &str, photo: &PhotoFile, album: &str) -> String {
    let taken = photo.taken_at.to_string();
    let day = |range: std::ops::Range<usize>| taken.get(range).unwrap_or("0").to_owned();
    let (stem, ext) = match photo.name.rsplit_once('.') {
        Some((stem, ext)) if !stem.is_empty() => (stem, ext),
        _ => (photo.name.as_str(), ""),
    };
    match placeholder {
        "name" => photo.name.clone(),
        "stem" => stem.to_owned(),
        "ext" => ext.to_owned(),
        "id" => photo.id.to_string(),
        "yyyy" => day(0..4),
        "mm" => day(5..7),
        "dd" => day(8..10),
        "album" => album.to_owned(),
        _ => photo.folder.clone(),
    }
}

/// Makes `text` a file name that is valid on every file system and contains no path separators, and adds `number`
/// unless it is 1. `fallback` is the name if nothing of `text` remains.
fn safe_name(text: &str, number: u32, fallback: &str) -> String {
    let is_forbidden = |c: char| c.is_control() || "/\\:*?\"<>|".contains(c);
    let plain: String = text
        .chars()
        .map(|c| if is_forbidden(c) { '_' } else { c })
        .collect();
    let plain = plain.trim().trim_end_matches('.').trim_start_matches('.');
    let plain = if plain.is_empty() { fallback } else { plain };
    let plain = &*if kinfolio_common::platform::is_reserved_name(plain) {
        format!("_{plain}")
    } else {
        plain.to_owned()
    };
    let (stem, ext) = match plain.rsplit_once('.') {
        Some((stem, ext)) if ext.len() <= 16 => (stem, format!(".{ext}")),
        _ => (plain, String::new()),
    };
    // `PXL_1.MP.jpg` has the video `PXL_1.MP`. The number goes before `.MP`, so that the two names still match.
    let (stem, ext) = match stem.strip_suffix(".MP") {
        Some(stem) => (stem, format!(".MP{ext}")),
        None => (stem, ext),
    };
    let mut stem = stem.to_owned();
    while stem.len() + ext.len() > NAME_BYTES_MAX {
        stem.pop();
    }
    match number {
        1 => format!("{stem}{ext}"),
        number => format!("{stem} ({number}){ext}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_names_are_sanitised_and_cannot_escape_the_folder() {
        let check = |text: &str, number, expect: &str| {
            assert_eq!(safe_name(text, number, "1a2b"), expect, "{text}");
        };
        check("IMG_1.JPG", 1, "IMG_1.JPG");
        check("IMG_1.JPG", 2, "IMG_1 (2).JPG");
        check("../../etc/passwd", 1, "_.._etc_passwd");
        check("PXL_1.MP.jpg", 2, "PXL_1 (2).MP.jpg");
        check("..", 1, "1a2b");
        check("", 3, "1a2b (3)");
        check("a:b*c?.jpg", 1, "a_b_c_.jpg");
        check("\u{202e}gpj.exe\n", 1, "\u{202e}gpj.exe_");
        check(".hidden", 1, "hidden");
        check("Con", 1, "_Con");
        check("aux.MP.jpg", 2, "_aux (2).MP.jpg");
        assert!(safe_name(&"ä".repeat(300), 12, "x").len() < 240);
    }

    #[test]
    fn templates_are_checked() {
        let good = "{yyyy}/{mm}/{name}";
        assert_eq!(good.parse::<Template>().unwrap().to_string(), good);
        assert!(TEMPLATE.parse::<Template>().is_ok());
        for (bad, why) in [
            ("{yyyy", "not closed"),
            ("{what}/x", "`{what}` is not a placeholder"),
            ("../{name}", "a part of the path is empty"),
            ("/{name}", "a part of the path is empty"),
        ] {
            let error = bad.parse::<Template>().unwrap_err().to_string();
            assert!(error.contains(why), "{bad}: {error}");
        }
    }
}
