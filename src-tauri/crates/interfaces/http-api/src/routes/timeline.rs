//! The timeline.

use axum::Json;
use axum::extract::State;
use kinfolio_api_types::Problem;
use kinfolio_api_types::timeline::{
    DayPlace, Month, MonthCount, MonthDays, MonthParams, Row, Timeline, TimelineParams,
};
use kinfolio_library::Library;
use kinfolio_library::browse::{self, MonthPart};
use kinfolio_library::catalog::YearMonth;

use crate::extract::{Query, Segment};
use crate::routes::search::bounded;

/// Returns the number of photos by month
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/timeline",
    tag = "photos",
    params(TimelineParams),
    responses((status = 200, body = Timeline))
))]
pub(crate) async fn months(
    State(library): State<Library>,
    Query(params): Query<TimelineParams>,
) -> Result<Json<Timeline>, Problem> {
    let at = browse::months(library.core(), params.group, params.dated).await?;
    let (undated, other_files) = at.value.apart.unzip();
    let months: Vec<_> = at
        .value
        .months
        .iter()
        .map(|row| MonthCount {
            month: row.month.to_string(),
            count: row.count,
        })
        .collect();
    let total = months.iter().map(|row| row.count).sum();
    Ok(Json(Timeline {
        total,
        height: at.height,
        months,
        undated,
        other_files,
    }))
}

/// Lists the photos that have only the time of their file
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/timeline/undated",
    tag = "photos",
    params(MonthParams),
    responses((status = 200, body = Month))
))]
pub(crate) async fn undated(
    State(library): State<Library>,
    Query(params): Query<MonthParams>,
) -> Result<Json<Month>, Problem> {
    let from = params.from.unwrap_or_default() as usize;
    let limit = bounded(params.limit, u32::MAX, u32::MAX)?;
    let at = browse::undated(library.core(), from, limit, params.group).await?;
    let rows = at.value.iter().map(|row| Row {
        undated: true,
        ..Row::new(row, None)
    });
    Ok(Json(Month {
        month: "undated".to_owned(),
        height: at.height,
        rows: rows.collect(),
    }))
}

fn part(month: YearMonth, params: &MonthParams) -> Result<MonthPart, Problem> {
    Ok(MonthPart {
        month,
        from: params.from.unwrap_or_default() as usize,
        limit: bounded(params.limit, u32::MAX, u32::MAX)?,
        of_whole_photos: params.group,
        only_dated: params.dated,
    })
}

/// Lists photos of one month
///
/// A burst that continues outside the selected part counts as a burst only if the part inside is one by itself.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/timeline/{month}",
    tag = "photos",
    params(("month" = String, Path, description = "yyyy-mm"), MonthParams),
    responses((status = 200, body = Month))
))]
pub(crate) async fn month(
    State(library): State<Library>,
    Segment(month): Segment<YearMonth>,
    Query(params): Query<MonthParams>,
) -> Result<Json<Month>, Problem> {
    let part = part(month, &params)?;
    let (height, rows) = if params.stacks {
        let at = browse::stacked_month(&library, part).await?;
        (at.height, Row::stacked(&at.value.0, &at.value.1))
    } else {
        let at = browse::month(library.core(), part).await?;
        (at.height, Row::all(&at.value))
    };
    Ok(Json(Month {
        month: month.to_string(),
        height,
        rows,
    }))
}

/// Returns the main places of the days in one month
///
/// `from` and `limit` restrict the result to some of its photos.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/timeline/{month}/days",
    tag = "photos",
    params(("month" = String, Path, description = "yyyy-mm"), MonthParams),
    responses((status = 200, body = MonthDays))
))]
pub(crate) async fn days(
    State(library): State<Library>,
    Segment(month): Segment<YearMonth>,
    Query(params): Query<MonthParams>,
) -> Result<Json<MonthDays>, Problem> {
    let at = browse::days(library.core(), part(month, &params)?).await?;
    Ok(Json(MonthDays {
        month: month.to_string(),
        height: at.height,
        days: at.value.into_iter().map(DayPlace::from).collect(),
    }))
}
