//! Groups search results into clusters for a map.
//!
//! The clusters are the squares of a grid in the projection of web maps (Mercator). At each zoom level, a square is a
//! quarter of a tile, so that the images of two clusters never overlap. If there would be too many clusters, the
//! squares of a lower zoom level are used. This module does not depend on how the map is drawn.

use std::collections::HashMap;
use std::f64::consts::PI;
use std::sync::Arc;

use kinfolio_catalog::FileHash;
use tantivy::collector::{Collector, SegmentCollector};
use tantivy::columnar::{Column, ColumnValues};
use tantivy::{DocId, Score, SegmentOrdinal, SegmentReader};

use crate::schema::{IdColumns, LAT, LON, TAKEN};

/// Maximum zoom level, with squares of about ten metres.
pub const ZOOM_MAX: u8 = 20;

/// Maximum number of clusters in a result.
const CLUSTERS_MAX: usize = 2_000;

/// Number of squares along the edge of a tile, as a power of two.
const SQUARES_PER_TILE: u8 = 2;

/// Limit of the Mercator projection. Positions beyond this latitude are at its edge.
const LAT_MAX: f64 = 85.051_128;

/// Photos that are close together.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// The centre: degrees north.
    pub lat: f64,
    /// The centre: degrees east.
    pub lon: f64,
    /// Southern, western, northern and eastern bounds of all photos.
    pub bounds: [f64; 4],
    /// Number of photos.
    pub count: u64,
    /// The newest photo.
    pub newest: FileHash,
}

/// A square of the grid: its column and row from the north-west.
pub(crate) type Square = (u32, u32);

/// The photos in one square so far.
#[derive(Clone, Debug)]
pub(crate) struct SquareStats {
    lat_sum: f64,
    lon_sum: f64,
    bounds: [f64; 4],
    count: u64,
    /// The capture time and id of the newest photo.
    newest: (i64, [u64; 4]),
}

impl SquareStats {
    fn join(&mut self, other: &SquareStats) {
        self.lat_sum += other.lat_sum;
        self.lon_sum += other.lon_sum;
        self.count += other.count;
        let [south, west, north, east] = self.bounds;
        let others = other.bounds;
        self.bounds = [
            south.min(others[0]),
            west.min(others[1]),
            north.max(others[2]),
            east.max(others[3]),
        ];
        self.newest = self.newest.max(other.newest);
    }

    fn cluster(&self) -> Cluster {
        let mut newest = [0; 32];
        for (bytes, part) in newest.chunks_exact_mut(8).zip(self.newest.1) {
            bytes.copy_from_slice(&part.to_be_bytes());
        }
        Cluster {
            lat: self.lat_sum / self.count as f64,
            lon: self.lon_sum / self.count as f64,
            bounds: self.bounds,
            count: self.count,
            newest: FileHash(newest),
        }
    }
}

/// The square that contains a position.
fn square(lat: f64, lon: f64, zoom: u8) -> Square {
    let across = f64::from(1_u32 << (zoom.min(ZOOM_MAX) + SQUARES_PER_TILE));
    let lat = lat.clamp(-LAT_MAX, LAT_MAX).to_radians();
    let x = (lon + 180.0) / 360.0;
    let y = (1.0 - lat.tan().asinh() / PI) / 2.0;
    let place = |part: f64| (part * across).clamp(0.0, across - 1.0) as u32;
    (place(x), place(y))
}

/// Groups all matches into squares.
pub(crate) struct ClusterCollector {
    pub(crate) zoom: u8,
}

impl Collector for ClusterCollector {
    type Fruit = Vec<Cluster>;
    type Child = SegmentClusters;

    fn for_segment(
        &self,
        _: SegmentOrdinal,
        segment: &SegmentReader,
    ) -> tantivy::Result<SegmentClusters> {
        let columns = segment.fast_fields();
        Ok(SegmentClusters {
            zoom: self.zoom,
            lat: columns.column_opt(LAT)?,
            lon: columns.column_opt(LON)?,
            taken: columns.column_first_or_default(TAKEN)?,
            ids: IdColumns::of(segment)?,
            heaps: HashMap::new(),
        })
    }

    fn requires_scoring(&self) -> bool {
        false
    }

    fn merge_fruits(
        &self,
        segments: Vec<HashMap<Square, SquareStats>>,
    ) -> tantivy::Result<Vec<Cluster>> {
        let mut heaps = HashMap::new();
        for (square, heap) in segments.into_iter().flatten() {
            add(&mut heaps, square, heap);
        }
        while heaps.len() > CLUSTERS_MAX {
            let mut wider = HashMap::new();
            for ((x, y), heap) in heaps {
                add(&mut wider, (x >> 1, y >> 1), heap);
            }
            heaps = wider;
        }
        let mut clusters: Vec<_> = heaps.values().map(SquareStats::cluster).collect();
        clusters.sort_by_key(|cluster| (std::cmp::Reverse(cluster.count), cluster.newest));
        Ok(clusters)
    }
}

fn add(heaps: &mut HashMap<Square, SquareStats>, square: Square, heap: SquareStats) {
    match heaps.get_mut(&square) {
        Some(there) => there.join(&heap),
        None => {
            heaps.insert(square, heap);
        }
    }
}

/// The squares of one segment.
pub(crate) struct SegmentClusters {
    zoom: u8,
    lat: Option<Column<f64>>,
    lon: Option<Column<f64>>,
    taken: Arc<dyn ColumnValues<i64>>,
    ids: IdColumns,
    heaps: HashMap<Square, SquareStats>,
}

impl SegmentCollector for SegmentClusters {
    type Fruit = HashMap<Square, SquareStats>;

    fn collect(&mut self, document: DocId, _: Score) {
        let lat = self.lat.as_ref().and_then(|lat| lat.first(document));
        let lon = self.lon.as_ref().and_then(|lon| lon.first(document));
        let Some((lat, lon)) = lat.zip(lon) else {
            return;
        };
        let square = square(lat, lon, self.zoom);
        let taken = self.taken.get_val(document);
        let there = self.heaps.get(&square).map(|heap| heap.newest.0);
        // Ids are in four more columns, so they are read only if they can matter.
        let id = match there {
            Some(newest) if newest > taken => [0; 4],
            _ => self.ids.parts(document),
        };
        let heap = SquareStats {
            lat_sum: lat,
            lon_sum: lon,
            bounds: [lat, lon, lat, lon],
            count: 1,
            newest: (taken, id),
        };
        add(&mut self.heaps, square, heap);
    }

    fn harvest(self) -> HashMap<Square, SquareStats> {
        self.heaps
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn squares_cover_the_world_and_nothing_else() {
        assert_eq!(square(90.0, -180.0, 0), (0, 0));
        assert_eq!(square(-90.0, 180.0, 0), (3, 3));
        assert_eq!(square(0.001, -0.001, 0), (1, 1));
        assert_eq!(square(-0.001, 0.001, 0), (2, 2));
        let last = (1 << 22) - 1;
        assert_eq!(square(-90.0, 180.0, 99), (last, last));
    }

    #[test]
    fn a_deeper_zoom_splits_a_square_into_four() {
        for (lat, lon) in [(48.85, 2.35), (-35.5, -179.9), (84.0, 179.99), (-89.0, 0.0)] {
            for zoom in 0..ZOOM_MAX {
                let (x, y) = square(lat, lon, zoom);
                let (deep_x, deep_y) = square(lat, lon, zoom + 1);
                assert_eq!((x, y), (deep_x >> 1, deep_y >> 1), "{lat} {lon} {zoom}");
            }
        }
    }
}
