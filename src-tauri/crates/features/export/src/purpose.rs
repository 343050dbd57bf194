//! Why a photo leaves the library, and what it keeps because of that.

/// The longest edge of a visitor's picture for a whole screen, in pixels.
const SCREEN_PX: u32 = 2560;

/// What a copy is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The family takes its originals elsewhere.
    Originals,
    /// The family takes its photos elsewhere as it sees them: an export, a download or a drag.
    Export,
    /// Somebody sends, copies or prints a photo.
    Send(Choices),
    /// A visitor downloads it from a link that allows originals.
    LinkOriginals,
    /// A visitor downloads it from another link.
    LinkDownload,
    /// A visitor looks at it.
    LinkScreen,
}

/// What the sender has chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choices {
    /// The longest edge of pictures at most, in pixels; `None` for every pixel.
    pub edge: Option<u32>,
    /// Whether copies have the position.
    pub place: bool,
    /// Whether pictures have the names of people.
    pub people: bool,
    /// Whether all videos get a new container. Otherwise, as in versions before bbfd3aa, one with a known position is
    /// left out without `place`, and is sent as it is with it.
    pub clean_videos: bool,
}

/// Which photos leave as their originals, with all that is in these.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AsIs {
    All,
    Unedited,
    Never,
}

/// What a copy keeps besides the date with its precision. Pictures also keep the camera and the caption.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Keeps {
    pub(crate) as_is: AsIs,
    /// `None` for every pixel.
    pub(crate) edge: Option<u32>,
    pub(crate) place: bool,
    pub(crate) people: bool,
    /// Tags, albums, stars, fields, face regions, the title and the rest of an imported sidecar. Any of these can name
    /// a place or a person.
    pub(crate) details: bool,
    /// The file's own name.
    pub(crate) name: bool,
    /// Whether a hidden photo is included, if the caller sees it.
    pub(crate) hidden: bool,
}

impl Purpose {
    #[rustfmt::skip]
    pub(crate) fn keeps(self) -> Keeps {
        use AsIs::{All, Never, Unedited};
        let                        (as_is,    edge,            place,        people,        details, name,  hidden) =
        match self {
            Self::Originals =>     (All,      None,            true,         true,          true,    true,  true),
            Self::Export =>        (Unedited, None,            true,         true,          true,    true,  true),
            Self::Send(chosen) =>  (Never,    chosen.edge,     chosen.place, chosen.people, false,   true,  true),
            Self::LinkOriginals => (Unedited, None,            true,         false,         false,   false, false),
            Self::LinkDownload =>  (Never,    None,            false,        false,         false,   false, false),
            Self::LinkScreen =>    (Never,    Some(SCREEN_PX), false,        false,         false,   false, false),
        };
        Keeps { as_is, edge, place, people, details, name, hidden }
    }

    /// The mark in its drawn copies. An export replaces only copies with its own mark, so a small one never replaces a
    /// large one.
    pub(crate) fn drawn_kind(self) -> String {
        let Keeps {
            edge,
            place,
            people,
            details,
            ..
        } = self.keeps();
        format!("drawn {} {place} {people} {details}", edge.unwrap_or(0))
    }
}
