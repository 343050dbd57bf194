//! Questions about the whole library that the columns of the index answer.

use kinfolio_catalog::View;

use super::{Index, IndexError};
use crate::arrivals::{self, Arrival};
use crate::homes::VisitsCollector;
use crate::query::{Flag, Node, Query};
use crate::spots::{self, Spot};

impl Index {
    /// At most `limit` spots with many photos that are in no own place.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn unnamed_spots(&self, view: &View, limit: usize) -> Result<Vec<Spot>, IndexError> {
        let mut dated = Query::all().of_whole_photos();
        dated.root = Some(Node::Flag(Flag::Date));
        let photos = self.collect(view, &dated, &VisitsCollector)?;
        Ok(spots::unnamed(&photos, &view.own_places()?, limit))
    }

    /// Visits the matches of a query in any order, each with how it came.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn arrivals(
        &self,
        view: &View,
        query: &Query,
        visit: impl FnMut(Arrival),
    ) -> Result<(), IndexError> {
        let (documents, filter) = self.corrected(view, query)?;
        Ok(arrivals::visit(&documents, &filter, visit)?)
    }
}
