//! Merges the details that a later version has found in the file of a photo.

use super::{Annotations, Author, Names, PreviousValues, Seen, Stamp};
use crate::author::Renames;
use crate::label::LabelKind;
use crate::payload::PhotoChange;

impl Annotations {
    /// Takes tags, stars and texts as if the edit `added` had brought them with the photo. So whatever has happened
    /// since counts more: a value that anybody has written or removed, and the renaming or removal of a tag in the
    /// whole library. Nobody has looked at the photo for this, so it stays in the trash.
    pub fn take_reread(
        &mut self,
        author: &Author,
        details: &PhotoChange,
        added: Stamp,
        renames: &Renames,
    ) -> PreviousValues {
        let seen = Seen::new(added.height, &[]);
        let tags = details.add_tags.iter();
        let tags = tags.filter_map(|tag| added.name_now(&seen, LabelKind::Tags, tag, renames));
        let is_caption_open = self.caption.writer().is_none_or(|by| by == added);
        // A new title can be the former caption, which must not return after a person has removed it.
        let is_title_open =
            self.title.is_untouched() && (is_caption_open || details.caption.is_none());
        let open = PhotoChange {
            add_tags: tags.filter(|tag| self.tags.is_untouched(tag)).collect(),
            caption: details.caption.clone().filter(|_| is_caption_open),
            title: details.title.clone().filter(|_| is_title_open),
            rating: details.rating.filter(|_| self.rating.is_untouched()),
            ..PhotoChange::default()
        };
        let before = PreviousValues::of(self, &open);
        if open.caption.is_some() {
            self.caption = Default::default();
        }
        self.offer(author, &open, &Names::default());
        before
    }
}
