//! Reads what the index knows about many photos at once: the groups on the map, the places, the cameras and the periods
//! of albums.

use kinfolio_catalog::Adjustments;
use kinfolio_search::{Cluster, Named, Periods, PlaceNode, Query};

use super::parse;
use crate::Core;
use crate::error::{LibraryError, Result};

/// Groups of nearby photos, for the map.
#[derive(Clone, Debug)]
pub struct Clusters {
    /// The ledger height that they show.
    pub height: u64,
    /// The clusters, largest first, each with the adjustments of its newest photo.
    pub clusters: Vec<(Cluster, Adjustments)>,
}

/// The photos inside a map area, given as `south,west,north,east`, grouped for a zoom level. With `of_whole_photos`,
/// files that belong together count as one.
///
/// # Errors
/// The area is not valid ([`LibraryError::BadQuery`] says where and why), or the index fails.
pub async fn clusters(
    core: &Core,
    area: &str,
    zoom: u8,
    of_whole_photos: bool,
) -> Result<Clusters> {
    let query = Query::parse(&format!("in:\"{}\"", area.replace(['"', '\\'], " ")));
    let mut query = query.map_err(LibraryError::BadQuery)?;
    if of_whole_photos {
        query = query.of_whole_photos();
    }
    core.projection().wait_for_initial_index().await?;
    let here = core.clone();
    core.tasks()
        .blocking(move || {
            let view = here.view();
            let clusters = here
                .projection()
                .index
                .clusters(&view, &query, zoom)?
                .into_iter();
            let clusters = clusters.map(|cluster| {
                view.adjustments(&cluster.newest)
                    .map(|adjustments| (cluster, adjustments))
            });
            Ok(Clusters {
                height: view.height().unwrap_or(0),
                clusters: clusters.collect::<Result<_, _>>()?,
            })
        })
        .await
}

/// All places where photos were taken with their number of photos, most frequent first.
///
/// # Errors
/// The index cannot be read.
pub async fn places(core: &Core) -> Result<Vec<(String, u64)>> {
    names(core, Named::Places).await
}

/// The countries, regions and towns of all photos.
///
/// # Errors
/// The index cannot be read.
pub async fn place_tree(core: &Core) -> Result<Vec<PlaceNode>> {
    core.projection().wait_until_indexed().await?;
    let index = core.projection().index.clone();
    core.read(move |view| Ok(index.place_tree(view)?)).await
}

/// All cameras with their number of photos, most frequent first.
///
/// # Errors
/// The index cannot be read.
pub async fn cameras(core: &Core) -> Result<Vec<(String, u64)>> {
    names(core, Named::Cameras).await
}

/// The period of each album that has photos with a date.
///
/// # Errors
/// The index cannot be read.
pub async fn album_periods(core: &Core) -> Result<Periods> {
    let dated = parse(core, "has:albums has:date")?;
    core.projection().wait_until_indexed().await?;
    let index = core.projection().index.clone();
    core.read(move |view| Ok(index.album_periods(view, &dated)?))
        .await
}

async fn names(core: &Core, of: Named) -> Result<Vec<(String, u64)>> {
    let all = parse(core, "")?;
    core.projection().wait_for_initial_index().await?;
    let here = core.clone();
    let read = move || Ok(here.projection().index.names(&here.view(), &all, of)?);
    core.tasks().blocking(read).await
}
