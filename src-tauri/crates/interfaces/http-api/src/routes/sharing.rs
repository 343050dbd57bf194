//! The parameter `share` of changes to photos that the caller has chosen.

use kinfolio_library::edit;
use serde::Deserialize;

/// Whether the visitors of links get a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub(crate) enum Share {
    /// Putting photos into a shared album is refused, so that people can be asked.
    Ask,
    /// They get it.
    Yes,
}

/// Says whether the visitors of links get a change.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct ShareParams {
    /// `yes`: what the request sets is published through the links concerned. `ask`: if an edit puts photos into a
    /// shared album, nothing changes and the answer is 409 `shown_through_link`. Otherwise the change is made in the
    /// library, and `/api/v1/held-changes` lists it as not shared yet.
    #[cfg_attr(feature = "openapi", param(inline))]
    share: Option<Share>,
}

impl From<ShareParams> for edit::Share {
    fn from(params: ShareParams) -> Self {
        match params.share {
            Some(Share::Ask) => Self::Ask,
            Some(Share::Yes) => Self::Yes,
            None => Self::No,
        }
    }
}
