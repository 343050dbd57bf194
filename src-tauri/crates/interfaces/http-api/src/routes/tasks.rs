//! Tasks of the household's devices.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::tasks::{BucketBody, TaskBody, Tasks};
use kinfolio_library::{Library, backup, household_tasks, withheld};

/// Lists tasks that only one device does for the household
///
/// Returns who does them and until when, and the state of the household's bucket.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/tasks",
    tag = "tasks",
    responses((status = 200, body = Tasks))
))]
pub(crate) async fn claimed(State(library): State<Library>) -> Result<Json<Tasks>, Problem> {
    let held = household_tasks::list(library.core()).await?;
    let root = library.core().layout().root();
    let described = |status: backup::Status| {
        let failing = status.trouble.as_ref().and(status.backup.as_ref());
        BucketBody {
            lacks_credentials: failing.map(|url| backup::credentials::are_missing(root, url)),
            ..status.into()
        }
    };
    let view = library.core().view();
    let tasks = held.iter().map(TaskBody::new);
    let is_shown = |one: &TaskBody| matches!(withheld::is_in_text(&view, &one.task), Ok(false));
    Ok(Json(Tasks {
        tasks: tasks.filter(is_shown).collect(),
        bucket: backup::status(library.backup()).map(described),
    }))
}
