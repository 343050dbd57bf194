//! Ends links and tokens for good once any edit is from after their time.
//!
//! Otherwise a PC whose clock has gone back, as with an empty battery, would accept a link that expired a year ago. A
//! clock that was far ahead ends only what existed then, so new links and tokens work when it is right again.

use kinfolio_edits::album::AlbumLog;
use kinfolio_edits::publication::LinkId;
use kinfolio_edits::settings::Settings;

use super::{EditOrigin, Replay, levels};
use crate::{CatalogError, tables};

impl Replay<'_> {
    pub(super) fn follow_time(&mut self, place: &EditOrigin) -> Result<(), CatalogError> {
        let times = place.context.written_ms.zip(self.next_expiry_ms);
        let Some((now_ms, _)) =
            times.filter(|(now, end)| now >= end && levels::is_from_after_levels(place))
        else {
            return Ok(());
        };
        let mut albums: AlbumLog = self.state.row(tables::ALBUMS_KEY)?;
        for hash in albums.expire_links(now_ms) {
            self.state.remove_list_entries(LinkId::of(&hash))?;
        }
        self.state.put_row(tables::ALBUMS_KEY, &albums)?;
        let mut settings: Settings = self.state.row(tables::SETTINGS_KEY)?;
        for token in settings.tokens.values_mut() {
            token.has_expired = token.is_expired(now_ms);
        }
        self.state.put_row(tables::SETTINGS_KEY, &settings)?;
        self.find_next_expiry()
    }

    /// Call this whenever links or tokens have changed.
    pub(super) fn find_next_expiry(&mut self) -> Result<(), CatalogError> {
        let albums: AlbumLog = self.state.row(tables::ALBUMS_KEY)?;
        let settings: Settings = self.state.row(tables::SETTINGS_KEY)?;
        let links = albums.links().filter(|(_, link)| !link.has_expired);
        let tokens = settings.tokens.values().filter(|token| !token.has_expired);
        let ends = links.map(|(_, link)| link.expires_ms);
        self.next_expiry_ms = ends
            .chain(tokens.filter_map(|token| token.expires_ms))
            .min();
        self.state
            .put_row(tables::NEXT_EXPIRY_KEY, &self.next_expiry_ms)
    }
}
