//! The parameter `share` of changes after which the visitors of a link may see more photos.

use axum::http::StatusCode;
use kinfolio_library::Library;
use kinfolio_library::links::exposure::{self, Planned};
use serde::Deserialize;
use utoipa::{IntoParams, ToSchema};

use crate::problem::Problem;

/// Whether a change may show more photos through a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Share {
    /// It is refused, so that people can be asked.
    Ask,
    /// It is made.
    Yes,
}

/// Says what happens if a link would show more photos.
#[derive(Clone, Copy, Debug, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct ShareParams {
    /// `ask`: if a link would show more photos, nothing changes and the answer is 409 `shown_through_link`. `yes`: the
    /// change is made. The default is `ask` for renaming or removing a label, for keeping the best photo and for
    /// proposals, and otherwise `yes`.
    #[param(inline)]
    share: Option<Share>,
}

impl ShareParams {
    /// Refuses the change if people have to be asked first.
    pub(super) async fn check(self, library: &Library, planned: Planned) -> Result<(), Problem> {
        // Whoever merges or removes a label has not chosen the photos that a link gains.
        let default = match planned {
            Planned::Rename(..) | Planned::Keep(..) | Planned::Proposed(_) => Share::Ask,
            Planned::Edit(..) | Planned::Shift(..) | Planned::Settings(..) => Share::Yes,
        };
        if self.share.unwrap_or(default) == Share::Ask
            && let Some(warning) = Box::pin(exposure::warning(library, planned)).await?
        {
            let detail = format!(
                "nothing was changed, because {warning}: revoke the link, or repeat the request with `share=yes`"
            );
            let mut problem = Problem::new(StatusCode::CONFLICT, "shown_through_link", detail);
            problem.said = Some(Box::new((&warning).into()));
            return Err(problem);
        }
        Ok(())
    }
}
