//! Details that files once had and people have removed. An exported sidecar names them, so that they do not return
//! when it is imported together with a file that still has them.

use super::{Account, words};

/// The names of values in the list, beside those of labels and fields.
const CAPTION: &str = "caption";
const TITLE: &str = "title";
const RATING: &str = "rating";
const FAVORITE: &str = "favorite";
const POSITION: &str = "position";

/// What was removed from one photo. It applies to sources with lower precedence only.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Removed {
    /// Tags.
    pub tags: Vec<String>,
    /// Albums.
    pub albums: Vec<String>,
    /// People.
    pub people: Vec<String>,
    /// Names of custom fields.
    pub fields: Vec<String>,
    /// The caption.
    pub caption: bool,
    /// The title.
    pub title: bool,
    /// The rating.
    pub rating: bool,
    /// The mark as a favourite.
    pub favorite: bool,
    /// The position.
    pub position: bool,
}

impl Removed {
    /// One entry for each removed value: `tag=holiday/greece`, `caption`.
    pub(crate) fn entries(&self) -> Vec<String> {
        let lists = [
            ("tag", &self.tags),
            ("album", &self.albums),
            ("person", &self.people),
            ("field", &self.fields),
        ];
        let labels = lists.into_iter().flat_map(|(kind, labels)| {
            let labels = labels.iter();
            labels.map(move |label| format!("{kind}={label}"))
        });
        let values = [
            (CAPTION, self.caption),
            (TITLE, self.title),
            (RATING, self.rating),
            (FAVORITE, self.favorite),
            (POSITION, self.position),
        ];
        let values = values.into_iter().filter(|value| value.1);
        labels
            .chain(values.map(|(name, _)| name.to_owned()))
            .collect()
    }

    /// Reads the entries. Unknown ones are ignored.
    pub(crate) fn from_entries<'a>(entries: impl Iterator<Item = &'a str>) -> Self {
        let mut removed = Self::default();
        for entry in entries {
            match entry.split_once('=') {
                Some(("tag", tag)) => removed.tags.push(tag.to_owned()),
                Some(("album", album)) => removed.albums.push(album.to_owned()),
                Some(("person", person)) => removed.people.push(person.to_owned()),
                Some(("field", field)) => removed.fields.push(field.to_owned()),
                Some(_) => {}
                None => match entry {
                    CAPTION => removed.caption = true,
                    TITLE => removed.title = true,
                    RATING => removed.rating = true,
                    FAVORITE => removed.favorite = true,
                    POSITION => removed.position = true,
                    _ => {}
                },
            }
        }
        for list in [
            &mut removed.tags,
            &mut removed.albums,
            &mut removed.people,
            &mut removed.fields,
        ] {
            *list = words::distinct(std::mem::take(list));
        }
        removed
    }

    /// Both together.
    pub(crate) fn and(mut self, other: Self) -> Self {
        let lists = [
            (&mut self.tags, other.tags),
            (&mut self.albums, other.albums),
            (&mut self.people, other.people),
            (&mut self.fields, other.fields),
        ];
        for (list, more) in lists {
            list.extend(more);
            *list = words::distinct(std::mem::take(list));
        }
        self.caption |= other.caption;
        self.title |= other.title;
        self.rating |= other.rating;
        self.favorite |= other.favorite;
        self.position |= other.position;
        self
    }

    /// Takes out of a source what was removed.
    pub(crate) fn apply(&self, account: &mut Account) {
        account.tags.retain(|tag| !self.tags.contains(tag));
        account.keywords.retain(|tag| !self.tags.contains(tag));
        // Keywords that repeat the parts of a removed tag would become tags without it.
        let keywords = std::mem::take(&mut account.keywords);
        account.keywords = words::without_parts_of(&self.tags, keywords);
        account.albums.retain(|album| !self.albums.contains(album));
        account.people.retain(|name| !self.people.contains(name));
        account
            .fields
            .retain(|(name, _)| !self.fields.contains(name));
        if self.caption {
            // Without a caption, one of the other texts has stood in for it.
            let (caption, comment) = (account.caption.take(), account.comment.take());
            if caption.is_none() && comment.is_none() && account.headline.take().is_none() {
                account.title = None;
            }
        }
        if self.title && account.title.take().is_none() {
            account.headline = None;
        }
        if self.rating {
            account.rating = None;
        }
        if self.favorite {
            account.favorite = false;
        }
        if self.position {
            (account.position, account.altitude_m) = (None, None);
            account.typed_place = None;
        }
    }
}
