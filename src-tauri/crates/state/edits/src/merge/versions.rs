//! Merges what other programs do to the file of a photo. A value follows the file until a person sets it.

use kinfolio_metadata::Reframing;

use super::{Annotations, Author, Names, Stamp};
use crate::label::LabelKind;
use crate::payload::PhotoChange;

impl Annotations {
    /// The edits that have written the values which [`Annotations::follow_file`] may replace.
    pub fn writers(&self) -> Vec<Stamp> {
        let values = [
            self.caption.writer(),
            self.title.writer(),
            self.rating.writer(),
            self.favorite.writer(),
            self.taken_at.writer(),
            self.position.writer(),
        ];
        let labels = self.tags.writers().chain(self.people.writers());
        let mut writers = Vec::from_iter(values.into_iter().flatten().chain(labels));
        writers.sort_by_key(Stamp::position);
        writers.dedup();
        writers
    }

    /// Applies the values that have changed in the file, except where one of the edits `by_people` has set them. The
    /// title, capture time and position only make way, because these are read from the file unless somebody sets them.
    pub fn follow_file(
        &mut self,
        author: &Author,
        change: &PhotoChange,
        names: &Names,
        by_people: &[Stamp],
    ) {
        for list in [LabelKind::Tags, LabelKind::People] {
            let labels = self.labels_mut(list);
            for label in change.removes(list) {
                labels.remove_from_file(author, label, by_people);
            }
            for label in change.adds(list) {
                labels.add_from_file(author, label, names.of_added(list, label), by_people);
            }
        }
        if let Some(caption) = &change.caption {
            let caption = Some(caption.clone()).filter(|text| !text.is_empty());
            self.caption.follow_file(author, caption, by_people);
        }
        if let Some(rating) = change.rating {
            let rating = (rating > 0).then_some(rating);
            self.rating.follow_file(author, rating, by_people);
        }
        if let Some(favorite) = change.favorite {
            let favorite = favorite.then_some(true);
            self.favorite.follow_file(author, favorite, by_people);
        }
        if change.title.is_some() {
            self.title.follow_file(author, None, by_people);
        }
        if change.taken_at.is_some() {
            self.taken_at.follow_file(author, None, by_people);
        }
        if change.position.is_some() {
            self.position.follow_file(author, None, by_people);
        }
    }

    /// Makes the edits and faces fit another version, and returns what does not fit it. `left` is such a result from
    /// when that version was shown last. So a crop returns with the version that it was made for.
    #[must_use]
    pub fn reframe(&mut self, by: Reframing, left: Annotations) -> Annotations {
        let mut rest = Annotations::default();
        if !by.keeps_all() {
            rest.adjustments = self.adjustments.clone();
        }
        rest.faces = self.faces.reframe(by);
        self.adjustments
            .convert(|adjustments| by.of_adjustments(adjustments));
        let writer = left.adjustments.writer();
        if writer.is_some() && writer == self.adjustments.writer() {
            self.adjustments = left.adjustments;
        }
        if !left.faces.is_empty() {
            self.faces.absorb(left.faces);
        }
        rest
    }

    /// Takes over another photo that has turned out to be a version of this one. The result is hidden if either was,
    /// and in the trash only if both were. The merge counts as work on the photo, because another device may still see
    /// two photos and delete one as a duplicate.
    pub fn absorb(&mut self, author: &Author, mut other: Annotations) {
        for list in LabelKind::ALL {
            let labels = std::mem::take(other.labels_mut(list));
            self.labels_mut(list).absorb(labels);
        }
        if !other.trashed() && self.trashed() {
            self.trash = other.trash.clone();
        }
        if other.visibility().hidden && !self.visibility().hidden {
            self.hidden = other.hidden.clone();
        }
        self.caption.absorb(other.caption);
        self.title.absorb(other.title);
        self.rating.absorb(other.rating);
        self.favorite.absorb(other.favorite);
        self.taken_at.absorb(other.taken_at);
        self.position.absorb(other.position);
        self.archived.absorb(other.archived);
        self.adjustments.absorb(other.adjustments);
        self.guessed_time.absorb(other.guessed_time);
        self.guessed_position.absorb(other.guessed_position);
        for (name, value) in other.fields {
            self.fields.entry(name).or_default().absorb(value);
        }
        for (topic, answer) in other.answers {
            self.answers.entry(topic).or_insert(answer);
        }
        self.faces.absorb(other.faces);
        self.share_work(&[author.stamp]);
    }
}
