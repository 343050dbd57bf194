//! Puts what was recognised in pictures into a query. That is not in the index, so the caller names the photos.

use std::collections::BTreeSet;

use kinfolio_catalog::FileHash;

use super::parser::{joined, not};
use super::{Node, Query, TextField, Words};
use crate::as_typed::is_same_name;
use crate::fold;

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
    /// Whether the words leave photos out.
    is_excluding: bool,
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
            is_excluding: false,
        }
    }

    fn of_person(words: &'a Words, is_excluding: bool) -> Pattern<'a> {
        Pattern {
            is_excluding,
            ..Pattern::new(words, &[])
        }
    }

    /// Whether these words mean the person `name`, who is one of `everybody`.
    pub fn means_person(&self, name: &str, everybody: &[&str]) -> bool {
        self.is_in(&Searchable::new(name))
            && (self.is_excluding || !self.words.is_other_person(name, everybody))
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

impl Words {
    /// Whether these words are the name of somebody, and `name` differs from it by accents. So a search for Bà does not
    /// find Ba, unless nobody is called Bà.
    pub(crate) fn is_other_person(&self, name: &str, everybody: &[impl AsRef<str>]) -> bool {
        let is_typed = |name: &str| is_same_name(name, &self.typed);
        fold::fold(name) == fold::fold(&self.typed)
            && !is_typed(name)
            && everybody.iter().any(|one| is_typed(one.as_ref()))
    }
}

/// What a query asks about pictures. What versions before bbfd3aa did not find counts only where forms do, so that a
/// stored search keeps its meaning, and an edit never takes more than a search shows.
#[derive(Debug)]
pub enum Asked<'a> {
    /// Photos with faces that resemble a person whose name has these words, and whether videos count too.
    Person(&'a Pattern<'a>, bool),
    /// Photos of this thing, and whether those count too that the built-in model for descriptions has named.
    Thing(&'a Pattern<'a>, bool),
    /// Photos with these words in the picture.
    Text(&'a Pattern<'a>),
    /// The photos that look most like this one, the best first.
    Like(FileHash),
    /// The photos that fit a description, the best first, and whether there may be any number of them.
    ///
    /// Guesses come with their filters, and the photos that these leave may decide what fits well enough. Any other
    /// query can be stored, shared or used for an edit, so one photo must never decide about another.
    About(&'a str, bool, Option<&'a Query>),
    /// The same for the whole query, which has only plain words. Only a model that people have added answers it.
    AboutAll,
    /// Pictures that could fit any description, because they are not analysed.
    Unanalysed,
    /// The other files of these photos. Only the shown file is analysed, and what leaves it out must leave them out.
    Parts(&'a [FileHash]),
}

/// A kind of finding that a query can ask for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Recognised {
    /// Faces that resemble a person.
    Faces,
    /// Things, and the similarity of two pictures.
    Things,
    /// Words in the picture.
    Text,
    /// How well the picture fits a description.
    Descriptions,
}

type Find<'a, E> = &'a mut dyn FnMut(Asked<'_>) -> Result<Vec<FileHash>, E>;

impl Query {
    /// Adds the photos that `find` names. Words without quotes also ask for people, things and text, except where
    /// the query matches [exactly](Query::exactly).
    ///
    /// # Errors
    /// Those of `find`. The query is then unusable.
    pub fn recognise<E>(&mut self, find: Find<'_, E>) -> Result<(), E> {
        let Some(mut root) = self.root.take() else {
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
        let described =
            if self.is_exact || root.any(&is_more) || self.understood.descriptions.is_empty() {
                Vec::new()
            } else {
                find(Asked::AboutAll)?
            };
        let context = context.into_inner();
        let scope = Scope {
            words: &context,
            query: self,
            filters: &[],
            is_excluding: false,
        };
        root.recognise(scope, find)?;
        root.or(described, Node::Ranked);
        self.root = Some(root);
        Ok(())
    }

    /// The kinds of findings by which it leaves photos out, such as faces for `-person:anna`.
    pub fn excludes_by(&self) -> BTreeSet<Recognised> {
        let mut kinds = BTreeSet::new();
        if let Some(root) = &self.root {
            root.note_exclusions(false, &mut kinds);
        }
        kinds
    }

    /// The kinds of findings that can decide whether the query finds a photo.
    pub fn asks_for(&self) -> BTreeSet<Recognised> {
        let mut kinds = self.excludes_by();
        if let Some(root) = &self.root {
            // What a query looks for is what its negation leaves out.
            root.note_exclusions(true, &mut kinds);
        }
        kinds
    }

    /// The query for those of these photos that it finds, with their order as the relevance.
    #[must_use]
    pub fn among(&self, photos: Vec<FileHash>) -> Query {
        let unscored = self.root.iter().map(|root| not(not(root.clone())));
        self.with_all(unscored.chain([Node::Ranked(photos)]).collect())
    }

    /// The same query without these photos.
    #[must_use]
    pub fn except(&self, photos: Vec<FileHash>) -> Query {
        self.with_all(
            self.root
                .iter()
                .cloned()
                .chain([not(Node::Photos(photos))])
                .collect(),
        )
    }

    fn with_all(&self, nodes: Vec<Node>) -> Query {
        let root = (!nodes.is_empty()).then(|| joined(nodes, Node::And));
        Query {
            root,
            ..self.clone()
        }
    }
}

/// What holds for a part of a query.
#[derive(Clone, Copy)]
struct Scope<'a> {
    /// All plain words of the query.
    words: &'a [String],
    /// The query without its nodes.
    query: &'a Query,
    /// What a photo must also match where this part counts.
    filters: &'a [Node],
    is_excluding: bool,
}

impl Node {
    fn note_exclusions(&self, is_excluding: bool, kinds: &mut BTreeSet<Recognised>) {
        use Recognised::{Descriptions, Faces, Text, Things};

        match self {
            Node::And(nodes) | Node::Or(nodes) => {
                for node in nodes {
                    node.note_exclusions(is_excluding, kinds);
                }
            }
            Node::Not(node) => node.note_exclusions(!is_excluding, kinds),
            _ if !is_excluding => {}
            Node::Words(words) if words.typos => kinds.extend([Faces, Things, Text]),
            Node::Within(TextField::Person, _) => kinds.extend([Faces]),
            Node::Thing(_) | Node::Like(_) => kinds.extend([Things]),
            Node::Text(_) => kinds.extend([Text]),
            Node::About(_) => kinds.extend([Descriptions]),
            _ => {}
        }
    }

    fn recognise<E>(&mut self, scope: Scope<'_>, find: Find<'_, E>) -> Result<(), E> {
        let Scope {
            words: context,
            query,
            filters,
            is_excluding,
        } = scope;
        let known = &query.known;
        let has_forms = query.has_forms();
        let describes = |node: &Node| node.any(&|node| matches!(node, Node::About(_)));
        let is_exact = query.is_exact && !is_excluding;
        let adds_forms = has_forms && !is_excluding;
        // Leaving a person out always leaves out their videos.
        let with_videos = has_forms || is_excluding;
        let mut ask = |asked: Asked<'_>| -> Result<_, E> {
            let mut photos = find(asked)?;
            if is_excluding && !query.of_whole_photos {
                photos.extend(find(Asked::Parts(&photos))?);
            }
            Ok(photos)
        };
        match self {
            Node::And(nodes) if nodes.iter().any(describes) => {
                let (described, plain): (Vec<_>, Vec<_>) =
                    nodes.iter_mut().partition(|node| describes(node));
                let mut filters = filters.to_vec();
                for node in plain {
                    node.recognise(scope, find)?;
                    filters.push(node.clone());
                }
                for node in described {
                    node.recognise(
                        Scope {
                            filters: &filters,
                            ..scope
                        },
                        find,
                    )?;
                }
            }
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
            // A word or a name does not ask for what a model has guessed.
            Node::Words(_) | Node::Within(TextField::Person, _) if is_exact => {}
            Node::Words(words) if words.typos => {
                let pattern = Pattern::new(words, context);
                let mut name = words.clone();
                name.prefix &= !known.iter().any(|one| words.tokens == [one.word.as_str()]);
                let mut photos = ask(Asked::Person(
                    &Pattern::of_person(&name, is_excluding),
                    with_videos,
                ))?;
                photos.extend(ask(Asked::Thing(&pattern, false))?);
                photos.extend(ask(Asked::Text(&pattern))?);
                self.or(photos, Node::Photos);
            }
            Node::Within(TextField::Person, words) => {
                let photos = ask(Asked::Person(
                    &Pattern::of_person(words, is_excluding),
                    with_videos,
                ))?;
                self.or(photos, Node::Photos);
            }
            Node::Thing(words) => {
                *self = Node::Photos(ask(Asked::Thing(&Pattern::new(words, &[]), adds_forms))?);
            }
            Node::Text(words) => {
                words.prefix &= !is_exact;
                *self = Node::Photos(ask(Asked::Text(&Pattern::new(words, &[])))?);
            }
            Node::Like(photo) => *self = Node::Ranked(ask(Asked::Like(*photo))?),
            Node::About(text) => {
                let filters =
                    (query.is_guessing && !is_excluding).then(|| query.with_all(filters.to_vec()));
                *self = Node::Ranked(ask(Asked::About(text, adds_forms, filters.as_ref()))?);
                if is_excluding {
                    self.or(ask(Asked::Unanalysed)?, Node::Photos);
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn or(&mut self, photos: Vec<FileHash>, node: fn(Vec<FileHash>) -> Node) {
        if !photos.is_empty() {
            *self = Node::Or(vec![self.clone(), node(photos)]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Asked, FileHash, Query, Recognised, Searchable};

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
    fn an_exact_query_takes_suggestions_only_to_leave_photos_out() {
        let asks = |text: &str| {
            let mut asks = false;
            let mut query = Query::parse(text).unwrap().exactly();
            let found = query.recognise::<()>(&mut |_| {
                asks = true;
                Ok(Vec::new())
            });
            found.is_ok() && asks
        };
        for text in ["person:a", "dog", "match:forms person:a", "--person:a"] {
            assert!(!asks(text), "{text}");
        }
        for text in ["-person:a", "-dog", "-(tag:b OR person:a)", "thing:dog"] {
            assert!(asks(text), "{text}");
        }
    }

    #[test]
    fn every_finding_that_leaves_a_photo_out_asks_for_its_other_files() {
        let asks_for_parts = |text: &str| {
            let mut asks = false;
            let found = Query::parse(text).unwrap().recognise::<()>(&mut |asked| {
                asks |= matches!(asked, Asked::Parts([_]));
                Ok(vec![FileHash([1; 32])])
            });
            found.is_ok() && asks
        };
        let like = format!("like:{}", FileHash([1; 32]));
        for text in ["person:a", "thing:b", "text:c", "about:d", &like] {
            assert!(asks_for_parts(&format!("-{text}")), "{text}");
            assert!(!asks_for_parts(text), "{text}");
        }
    }

    #[test]
    fn a_query_names_the_findings_by_which_it_leaves_photos_out() {
        let kinds = |text| Vec::from_iter(Query::parse(text).unwrap().excludes_by());
        assert_eq!(kinds("person:a thing:b -tag:c"), []);
        assert_eq!(kinds("thing:b -person:a"), [Recognised::Faces]);
        assert_eq!(
            kinds("-(about:a OR text:b)"),
            [Recognised::Text, Recognised::Descriptions]
        );
        assert_eq!(kinds("-(tag:a -thing:b)"), []);
    }

    #[test]
    fn a_query_names_all_findings_that_it_asks_for() {
        use Recognised::{Descriptions, Faces, Text, Things};

        let kinds = |text| Vec::from_iter(Query::parse(text).unwrap().asks_for());
        assert_eq!(kinds("tag:a -album:b"), []);
        assert_eq!(kinds("person:a -about:b"), [Faces, Descriptions]);
        assert_eq!(kinds("dog"), [Faces, Things, Text]);
    }

    #[test]
    fn only_guesses_are_asked_with_the_filters_around_them() {
        let filters = |text: &str, is_guessing| {
            let mut all = Vec::new();
            let mut query = Query {
                is_guessing,
                ..Query::parse(text).unwrap().with_forms()
            };
            let asked = query.recognise::<()>(&mut |asked| {
                if let Asked::About(_, _, filters) = asked {
                    all.push(filters.map(|filters| format!("{:?}", filters.root)));
                }
                Ok(Vec::new())
            });
            let tags = |filters: String| ["anna", "ben", "cleo"].map(|tag| filters.contains(tag));
            asked
                .map(|()| Vec::from_iter(all.into_iter().map(|one| one.map(tags))))
                .unwrap()
        };
        let text = "tag:anna (about:a tag:ben OR about:b tag:cleo) -about:c";
        assert_eq!(filters(text, false), [None; 3]);
        assert_eq!(
            filters(text, true),
            [Some([true, true, false]), Some([true, false, true]), None]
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
