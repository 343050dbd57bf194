//! Puts what was recognised in pictures into a query. That is not in the index, so the caller names the photos.

use kinfolio_catalog::PhotoId;

use super::{Node, Query, TextField, Words};
use crate::fold;
use crate::known_words::KnownWord;

/// A text in the form in which patterns are looked for.
#[derive(Clone, Debug, Default)]
pub struct Searchable(Box<str>);

impl Searchable {
    /// Normalises a text.
    pub fn new(text: &str) -> Searchable {
        let spellings = fold::spellings(text)
            .into_iter()
            .filter(|tokens| !tokens.is_empty());
        Searchable(
            spellings
                .map(|tokens| format!(" {} |", tokens.join(" ")))
                .collect::<String>()
                .into(),
        )
    }
}

/// Consecutive words of a query.
#[derive(Debug)]
pub struct Pattern<'a> {
    words: &'a Words,
    /// The words as they stand in a [`Searchable`].
    needle: String,
    /// All plain words of the query.
    context: &'a [String],
}

impl<'a> Pattern<'a> {
    fn new(words: &'a Words, context: &'a [String]) -> Pattern<'a> {
        // One or two letters would be the start of a word in almost every text.
        let is_open = words.prefix
            && words
                .tokens
                .last()
                .is_some_and(|last| last.chars().count() > 2);
        let needle = format!(
            " {}{}",
            words.tokens.join(" "),
            if is_open { "" } else { " " }
        );
        Pattern {
            words,
            needle,
            context,
        }
    }

    /// Whether a text has these words.
    pub fn is_in(&self, text: &Searchable) -> bool {
        text.0.contains(&self.needle)
    }

    /// Whether they are this name, alone or with other words of the query. `dog` does not mean a hot dog.
    pub fn means(&self, name: &str) -> bool {
        let own = &self.words.tokens;
        fold::spellings(name).iter().any(|name| {
            let is_part = own.iter().all(|word| name.contains(word));
            is_part
                && name
                    .iter()
                    .all(|word| own.contains(word) || self.context.contains(word))
        })
    }
}

/// What a query asks about pictures. What released versions did not find counts only where forms do, so that a stored
/// search keeps its meaning, and an edit never takes more than a search shows.
#[derive(Debug)]
pub enum Asked<'a> {
    /// Photos with faces that resemble a person whose name has these words, and whether videos count too.
    Person(&'a Pattern<'a>, bool),
    /// Photos of this thing, and whether those count too that the built-in model for descriptions has named.
    Thing(&'a Pattern<'a>, bool),
    /// Photos with these words in the picture.
    Text(&'a Pattern<'a>),
    /// The photos that look most like this one, the best first.
    Like(PhotoId),
    /// The photos that fit a description, the best first, and whether there may be any number of them.
    About(&'a str, bool),
    /// The same for the whole query, which has only plain words. Only a model that people have added answers it.
    AboutAll,
}

type Find<'a, E> = &'a mut dyn FnMut(Asked<'_>) -> Result<Vec<PhotoId>, E>;

impl Query {
    /// Adds the photos that `find` names. Words without quotes also ask for people, things and text.
    ///
    /// # Errors
    /// Those of `find`.
    pub fn recognise<E>(&mut self, find: Find<'_, E>) -> Result<(), E> {
        let has_forms = self.has_forms();
        let Some(root) = &mut self.root else {
            return Ok(());
        };
        let context = std::cell::RefCell::new(Vec::new());
        root.any(&|node| {
            if let Node::Words(words) = node {
                context.borrow_mut().extend(words.tokens.iter().cloned());
            }
            false
        });
        let is_more = |node: &Node| {
            !matches!(
                node,
                Node::And(_)
                    | Node::Or(_)
                    | Node::Forms(_)
                    | Node::Words(Words { typos: true, .. })
            )
        };
        let described = if root.any(&is_more) || self.understood.descriptions.is_empty() {
            Vec::new()
        } else {
            find(Asked::AboutAll)?
        };
        let context = context.into_inner();
        let scope = Scope {
            words: &context,
            known: &self.known,
            has_forms,
            is_excluding: false,
        };
        root.recognise(scope, find)?;
        root.or(described, Node::Ranked);
        Ok(())
    }
}

/// What holds for a part of a query.
#[derive(Clone, Copy)]
struct Scope<'a> {
    /// All plain words of the query.
    words: &'a [String],
    known: &'a [KnownWord],
    has_forms: bool,
    is_excluding: bool,
}

impl Node {
    fn recognise<E>(&mut self, scope: Scope<'_>, find: Find<'_, E>) -> Result<(), E> {
        let Scope {
            words: context,
            known,
            has_forms,
            is_excluding,
        } = scope;
        let adds_forms = has_forms && !is_excluding;
        // Leaving a person out always leaves out their videos.
        let with_videos = has_forms || is_excluding;
        match self {
            Node::And(nodes) | Node::Or(nodes) => nodes
                .iter_mut()
                .try_for_each(|node| node.recognise(scope, find))?,
            Node::Not(node) => node.recognise(
                Scope {
                    is_excluding: !is_excluding,
                    ..scope
                },
                find,
            )?,
            Node::Words(words) if words.typos => {
                let pattern = Pattern::new(words, context);
                let mut name = words.clone();
                name.prefix &= !known.iter().any(|one| words.tokens == [one.word.as_str()]);
                let mut photos = find(Asked::Person(&Pattern::new(&name, context), with_videos))?;
                photos.extend(find(Asked::Thing(&pattern, false))?);
                photos.extend(find(Asked::Text(&pattern))?);
                self.or(photos, Node::Photos);
            }
            Node::Within(TextField::Person, words) => {
                let photos = find(Asked::Person(&Pattern::new(words, &[]), with_videos))?;
                self.or(photos, Node::Photos);
            }
            Node::Thing(words) => {
                *self = Node::Photos(find(Asked::Thing(&Pattern::new(words, &[]), adds_forms))?);
            }
            Node::Text(words) => {
                *self = Node::Photos(find(Asked::Text(&Pattern::new(words, &[])))?);
            }
            Node::Like(photo) => *self = Node::Ranked(find(Asked::Like(*photo))?),
            Node::About(text) => *self = Node::Ranked(find(Asked::About(text, adds_forms))?),
            _ => {}
        }
        Ok(())
    }

    fn or(&mut self, photos: Vec<PhotoId>, node: fn(Vec<PhotoId>) -> Node) {
        if !photos.is_empty() {
            *self = Node::Or(vec![self.clone(), node(photos)]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Asked, Query, Searchable};

    /// Whether a query asks for a picture of a hot dog with the text "Bäckerei Müller".
    fn asks(text: &str) -> bool {
        let mut asks = false;
        let found = Query::parse(text).unwrap().recognise::<()>(&mut |asked| {
            asks |= match asked {
                Asked::Thing(pattern, _) => pattern.means("hot dog"),
                Asked::Text(pattern) => pattern.is_in(&Searchable::new("Bäckerei\nMüller")),
                _ => false,
            };
            Ok(Vec::new())
        });
        found.is_ok() && asks
    }

    #[test]
    fn videos_and_the_built_in_model_never_let_an_edit_take_more_than_a_search_shows() {
        let wider = |text: &str| {
            let mut wider = Vec::new();
            let asked = Query::parse(text).unwrap().recognise::<()>(&mut |asked| {
                if let Asked::Person(_, more) | Asked::Thing(_, more) = asked {
                    wider.push(more);
                }
                Ok(Vec::new())
            });
            asked.map(|()| wider).unwrap()
        };
        let text = "person:a thing:b -person:c -thing:d";
        assert_eq!(wider(text), [false, false, true, false]);
        assert_eq!(
            wider(&format!("match:forms {text}")),
            [true, true, true, false]
        );
    }

    #[test]
    fn plain_words_ask_for_things_and_text_and_quoted_ones_do_not() {
        for text in [
            "hot dog",
            "thing:\"Hot Dog\"",
            "mueller",
            "bäck",
            "text:\"backerei müller\"",
        ] {
            assert!(asks(text), "{text}");
        }
        for text in [
            "dog",
            "thing:dog",
            "\"hot dog\"",
            "\"müller\"",
            "b",
            "text:\"bäck\"",
            "tag:müller",
        ] {
            assert!(!asks(text), "{text}");
        }
    }
}
