//! The parameter `share` of changes after which the visitors of a link may see more photos.

use kinfolio_library::edit;
use serde::Deserialize;

/// Whether a change may show more photos through a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub(crate) enum Share {
    /// It is refused, so that people can be asked.
    Ask,
    /// It is made.
    Yes,
}

/// Says what happens if a link would show more photos.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(test, derive(utoipa::IntoParams))]
#[cfg_attr(test, into_params(parameter_in = Query))]
pub(crate) struct ShareParams {
    /// `ask`: if a link would show more photos, nothing changes and the answer is 409 `shown_through_link`. `yes`: the
    /// change is made. The default is `ask` for renaming or removing a label, for keeping the best photo and for
    /// proposals. Other changes are made, unless a link would show a photo that is hidden or in the trash.
    #[cfg_attr(test, param(inline))]
    share: Option<Share>,
}

impl ShareParams {
    /// For a change of photos that the caller has chosen.
    pub(super) fn or_unsaid(self) -> edit::Share {
        self.share.map_or(edit::Share::Unspecified, Into::into)
    }

    /// For a change whose caller has not chosen the photos that a link gains, such as merging two labels.
    pub(super) fn or_ask(self) -> edit::Share {
        self.share.map_or(edit::Share::Ask, Into::into)
    }
}

/// Says what happens if files would change photos so that a link shows more.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(test, derive(utoipa::IntoParams))]
#[cfg_attr(test, into_params(parameter_in = Query))]
pub(crate) struct HoldParams {
    /// With `true`, what the files say about photos that the library has waits in `/api/v1/held-changes` if a link
    /// would show more.
    #[serde(default)]
    pub(super) hold: bool,
}

impl From<Share> for edit::Share {
    fn from(share: Share) -> Self {
        match share {
            Share::Ask => Self::Ask,
            Share::Yes => Self::Yes,
        }
    }
}
