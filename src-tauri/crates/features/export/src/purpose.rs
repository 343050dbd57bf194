//! The table of what a copy keeps, depending on why the photo leaves the library. `exported_file` applies it.
//!
//! The family's own export keeps everything, while a visitor of a link must not learn where a photo was taken or who is
//! on it. Every way out names a [`Purpose`] instead of choosing for itself, so [`Purpose::keeps`] is the one place to
//! check or change these rules.

/// The longest edge of a visitor's picture for a whole screen, in pixels.
const SCREEN_PX: u32 = 2560;

/// A picture whose longest edge is more than this many times its shortest one is a panorama.
const PANORAMA_RATIO: f64 = 2.4;

/// Phones cannot show a picture with a longer edge.
const SCREEN_PX_MAX: u32 = 16_384;

/// The first word of [`Purpose::drawn_kind`].
pub(crate) const DRAWN: &str = "drawn";

/// What a copy is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The family takes its originals elsewhere.
    Originals,
    /// The family takes its photos elsewhere as it sees them: an export, a download or a drag.
    Export,
    /// Somebody sends, copies or prints a photo.
    Send(SendOptions),
    /// A visitor downloads a photo from a link that allows originals.
    LinkOriginals,
    /// The same, but the file contains something that is not published, such as a caption that was removed.
    LinkCopy,
    /// A visitor downloads a photo from a link that does not allow originals.
    LinkDownload,
    /// A visitor gets a smaller copy, with this longest edge in pixels.
    LinkSmall(u32),
}

/// What the sender has chosen for [`Purpose::Send`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SendOptions {
    /// The longest edge of pictures at most, in pixels; `None` for every pixel.
    pub edge: Option<u32>,
    /// Whether copies have the position.
    pub place: bool,
    /// Whether pictures have the names of people.
    pub people: bool,
}

/// Which photos leave as their originals, with all the metadata inside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AsIs {
    /// Every file.
    All,
    /// Every file except edited pictures, which are drawn.
    Unedited,
    /// No picture. `exported_file` has the exceptions for videos and other files.
    Never,
}

/// What a copy keeps besides the date with its precision. Pictures also keep the camera and the caption.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Keeps {
    pub(crate) as_is: AsIs,
    /// The longest edge of pictures at most, in pixels. `None` keeps the full size.
    pub(crate) edge: Option<u32>,
    pub(crate) place: bool,
    pub(crate) people: bool,
    /// Tags, albums, stars, fields, face regions, the title and the rest of an imported sidecar. Any of these can name
    /// a place or a person.
    pub(crate) details: bool,
    /// The file's own name. Otherwise the copy gets a neutral name.
    pub(crate) name: bool,
    /// Whether a hidden photo can be included. `hidden.rs` decides whether it is.
    pub(crate) hidden: bool,
}

impl Purpose {
    /// A visitor looks at a picture of this size in the browser.
    pub fn link_screen(size: (u32, u32)) -> Self {
        Self::link_small(size, SCREEN_PX)
    }

    /// A visitor gets a picture of this size with at most `edge` pixels. A panorama gets more, so that it stays sharp
    /// when it is enlarged.
    pub fn link_small((width, height): (u32, u32), edge: u32) -> Self {
        let ratio = f64::from(width.max(height)) / f64::from(width.min(height).max(1));
        let longer = (f64::from(edge) * ratio / PANORAMA_RATIO) as u32;
        Self::LinkSmall(longer.min(SCREEN_PX_MAX).max(edge))
    }

    /// The row of the table for this purpose.
    #[rustfmt::skip]
    pub(crate) fn keeps(self) -> Keeps {
        use AsIs::{All, Never, Unedited};
        let                        (as_is,    edge,            place,        people,        details, name,  hidden) =
        match self {
            Self::Originals =>     (All,      None,            true,         true,          true,    true,  true),
            Self::Export =>        (Unedited, None,            true,         true,          true,    true,  true),
            Self::Send(chosen) =>  (Never,    chosen.edge,     chosen.place, chosen.people, false,   true,  true),
            Self::LinkOriginals => (Unedited, None,            true,         false,         false,   false, false),
            Self::LinkCopy =>      (Never,    None,            true,         false,         false,   false, false),
            Self::LinkDownload =>  (Never,    None,            false,        false,         false,   false, false),
            Self::LinkSmall(px) => (Never,    Some(px),        false,        false,         false,   false, false),
        };
        Keeps { as_is, edge, place, people, details, name, hidden }
    }

    /// The mark that is written into the drawn copies for this purpose. An export replaces only copies with its own
    /// mark, so a small copy for sending never replaces a full-size copy.
    pub(crate) fn drawn_kind(self) -> String {
        let Keeps {
            edge,
            place,
            people,
            details,
            ..
        } = self.keeps();
        format!("{DRAWN} {} {place} {people} {details}", edge.unwrap_or(0))
    }
}
