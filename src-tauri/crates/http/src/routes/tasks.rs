//! Tasks of the household's devices.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use kinfolio_library::{bucket, household_tasks};

use crate::App;
use crate::dto::tasks::{TaskBody, Tasks};
use crate::problem::Problem;

/// Lists tasks that only one device does for the household
///
/// Returns who does them and until when, and the state of the household's bucket.
#[utoipa::path(
    get,
    path = "/api/v1/tasks",
    tag = "tasks",
    responses((status = 200, body = Tasks))
)]
pub(crate) async fn claimed(State(app): State<Arc<App>>) -> Result<Json<Tasks>, Problem> {
    let held = household_tasks::list(&app.library).await?;
    Ok(Json(Tasks {
        tasks: held.iter().map(TaskBody::new).collect(),
        bucket: bucket::status(&app.library).map(Into::into),
    }))
}
