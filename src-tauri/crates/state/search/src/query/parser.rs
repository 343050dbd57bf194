//! A recursive-descent parser for queries.
//!
//! Each rule of the grammar in `docs/reference/search.md` has its own function. [`value`](super::value) parses what
//! follows a colon.

mod rows;

use jiff::civil::Date;
use kinfolio_messages::Message;

use super::sentence::{Form, Reader, Term};
use super::{
    Meaning, Node, Phrase, QUERY_CHARS_MAX, QUERY_DEPTH_MAX, QUERY_TERMS_MAX, QueryError,
    TypedName, Words,
};
use super::{Query, messages, phrases, value};
use crate::fold;

/// Maximum length of the query text in error messages, in characters.
const SHOWN_CHARS: usize = 40;

/// Parses a whole query. Everyday words have a meaning only if `today` is given.
pub(super) fn parse(text: &str, today: Option<Date>) -> Result<Query, QueryError> {
    parse_with(text, today, None)
}

/// The same. With a `reader`, terms that follow each other are a sentence, except after a minus.
pub(super) fn parse_with(
    text: &str,
    today: Option<Date>,
    reader: Option<Reader<'_>>,
) -> Result<Query, QueryError> {
    let chars: Vec<char> = text.chars().collect();
    if chars.len() > QUERY_CHARS_MAX {
        let said = messages::TOO_LONG.with("length", chars.len());
        return Err(wrong(QUERY_CHARS_MAX, said.with("max", QUERY_CHARS_MAX)));
    }
    let mut parser = Parser {
        chars: &chars,
        at: 0,
        terms: 0,
        depth: 0,
        is_excluding: false,
        today,
        reader,
        query: Query {
            today,
            ..Query::default()
        },
    };
    parser.skip_space();
    if parser.peek().is_none() {
        return Ok(parser.query);
    }
    let root = parser.either()?;
    match parser.peek() {
        None => Ok(Query {
            root: Some(root),
            understood: parser
                .reader
                .map(|reader| reader.understood)
                .unwrap_or_default(),
            ..parser.query
        }),
        Some(_) => Err(closes_nothing(parser.at)),
    }
}

pub(super) fn wrong(at: usize, said: impl Into<Message>) -> QueryError {
    QueryError {
        at,
        said: said.into(),
    }
}

/// The start of a text, for error messages.
pub(super) fn shown(text: &str) -> String {
    text.chars().take(SHOWN_CHARS).collect()
}

fn closes_nothing(at: usize) -> QueryError {
    wrong(at, messages::CLOSES_NOTHING)
}

/// The value after a colon, with its position.
pub(super) struct Value {
    pub(super) at: usize,
    pub(super) text: String,
    pub(super) quoted: bool,
}

struct Parser<'a, 'n> {
    chars: &'a [char],
    at: usize,
    terms: usize,
    depth: usize,
    /// Whether the term that is being read follows an odd number of minus signs.
    is_excluding: bool,
    today: Option<Date>,
    reader: Option<Reader<'n>>,
    /// All that is noted beside the tree.
    query: Query,
}

impl Parser<'_, '_> {
    fn peek(&self) -> Option<char> {
        self.chars.get(self.at).copied()
    }

    fn skip_space(&mut self) {
        while self.peek().is_some_and(char::is_whitespace) {
            self.at += 1;
        }
    }

    /// either = every { "OR" every }
    fn either(&mut self) -> Result<Node, QueryError> {
        let mut nodes = vec![self.every()?];
        while self.at_or() {
            let or = self.at;
            self.at += 2;
            self.skip_space();
            if self.peek().is_none_or(|c| c == ')') || self.at_or() {
                return Err(wrong(or, messages::OR_RIGHT));
            }
            nodes.push(self.every()?);
        }
        if let Some(reader) = self.reader.as_mut().filter(|_| nodes.len() > 1) {
            reader.understood.parts.clear();
            reader.understood.has_only_small_words = false;
        }
        Ok(joined(nodes, Node::Or))
    }

    /// every = one { one }
    fn every(&mut self) -> Result<Node, QueryError> {
        if self.at_or() {
            return Err(wrong(self.at, messages::OR_LEFT));
        }
        let mut terms = vec![self.term()?];
        while self.peek().is_some_and(|c| c != ')') && !self.at_or() {
            terms.push(self.term()?);
        }
        Ok(match &mut self.reader {
            Some(reader) => reader.read(terms, &mut self.query.phrases),
            None => joined(terms.into_iter().map(|term| term.node).collect(), Node::And),
        })
    }

    /// Reads [`Parser::one`] and the space and lone punctuation after it.
    fn term(&mut self) -> Result<Term, QueryError> {
        let start = self.at;
        let phrases = self.query.phrases.len();
        let node = self.one()?;
        let at = start..self.at;
        let text = String::from_iter(&self.chars[start..self.at]);
        let form = if text.starts_with(['-', '(']) || text.contains(|c| c == ':' || is_quote(c)) {
            Form::Other
        } else if self.query.phrases.len() > phrases {
            Form::Phrase(phrases)
        } else {
            Form::Word
        };
        self.skip_space();
        // "Anna & Ben ?"
        while self.peek().is_some_and(|c| "&+–?!.,".contains(c))
            && self
                .chars
                .get(self.at + 1)
                .is_none_or(|c| c.is_whitespace())
        {
            self.at += 1;
            self.skip_space();
        }
        Ok(Term {
            node,
            at,
            text,
            form,
        })
    }

    /// Whether the next word is `OR`.
    fn at_or(&self) -> bool {
        let ends = |c: Option<&char>| {
            c.is_none_or(|&c| c.is_whitespace() || c == '(' || c == ')' || is_quote(c))
        };
        self.chars[self.at..].starts_with(&['O', 'R'])
            && ends(self.chars.get(self.at + 2))
            && !self.at_oregon()
    }

    /// one = "-" one | "(" either ")" | quoted | field ":" value | word
    fn one(&mut self) -> Result<Node, QueryError> {
        let start = self.at;
        match self.peek() {
            Some('-') => self.nested(start, |parser| {
                parser.at += 1;
                if parser.peek().is_none_or(|c| c.is_whitespace() || c == ')') {
                    return Err(wrong(start, messages::LONE_MINUS));
                }
                let reader = parser.reader.take();
                parser.is_excluding ^= true;
                let node = parser.one();
                parser.is_excluding ^= true;
                parser.reader = reader;
                Ok(Node::Not(Box::new(node?)))
            }),
            Some(')') => Err(closes_nothing(start)),
            Some('(') => self.nested(start, |parser| parser.group(start)),
            Some(c) if is_quote(c) => {
                let text = self.quoted()?;
                self.note_quoted(start, &text);
                self.words(start, &text, false, false)
            }
            _ => self.phrase().unwrap_or_else(|| self.field_or_word()),
        }
    }

    /// Everyday words match by their meaning, and as words like any others.
    fn phrase(&mut self) -> Option<Result<Node, QueryError>> {
        let start = self.at;
        let is_excluded = self.follows_minus(start);
        let words = self.words_ahead(if is_excluded { 1 } else { phrases::WORDS_MAX });
        let today = self.today?;
        let as_typed = phrases::read(&words, today);
        // A sentence can end with a full stop, which also belongs to dates such as "24.12.".
        let bare = words
            .iter()
            .map(|word| word.trim_end_matches(['.', '?', '!']).to_owned());
        let bare = self
            .reader
            .as_ref()
            .and_then(|_| phrases::read(&Vec::from_iter(bare), today));
        let (count, meaning) = bare
            .into_iter()
            .chain(as_typed)
            .max_by_key(|(count, _)| *count)?;
        let word = |_| {
            self.skip_space();
            self.field_or_word()
        };
        let words: Result<Vec<_>, _> = (0..count).map(word).collect();
        let mut ways = match &meaning {
            Meaning::Term(term) if term.ends_with("has:date") => {
                vec![Node::DatedWithForms(!term.starts_with('-'))]
            }
            Meaning::Term(term) => {
                Vec::from_iter(parse(term, None).ok().and_then(|query| query.root))
            }
            Meaning::NoSuchDay => Vec::new(),
        };
        if !is_excluded {
            let text = self.chars[start..self.at].iter().collect();
            self.query.phrases.push(Phrase {
                at: start,
                text,
                meaning,
                is_quoted: false,
            });
        }
        Some(words.map(|words| {
            ways.push(joined(words, Node::And));
            joined(ways, Node::Or)
        }))
    }

    fn note_quoted(&mut self, at: usize, text: &str) {
        let words: Vec<_> = text.split_whitespace().map(str::to_owned).collect();
        if let Some((count, meaning)) = self.today.and_then(|today| phrases::read(&words, today))
            && count == words.len()
            && !self.follows_minus(at)
        {
            let text = text.to_owned();
            self.query.phrases.push(Phrase {
                at,
                text,
                meaning,
                is_quoted: true,
            });
        }
    }

    fn follows_minus(&self, at: usize) -> bool {
        self.chars[..at].ends_with(&['-'])
    }

    /// The next words, up to the first field, operator, parenthesis or quotation mark.
    fn words_ahead(&self, most: usize) -> Vec<String> {
        let rest = &self.chars[self.at..];
        let end = rest
            .iter()
            .position(|&c| c == '(' || c == ')' || is_quote(c));
        let words = rest[..end.unwrap_or(rest.len())].split(|c| c.is_whitespace());
        let words = words.filter(|word| !word.is_empty()).map(String::from_iter);
        let is_word = |word: &String| word != "OR" && !word.starts_with('-') && !word.contains(':');
        words.take_while(is_word).take(most).collect()
    }

    fn nested(
        &mut self,
        start: usize,
        read: impl FnOnce(&mut Self) -> Result<Node, QueryError>,
    ) -> Result<Node, QueryError> {
        self.depth += 1;
        if self.depth > QUERY_DEPTH_MAX {
            let said = messages::TOO_DEEP.with("max", QUERY_DEPTH_MAX);
            return Err(wrong(start, said));
        }
        let node = read(self);
        self.depth -= 1;
        node
    }

    fn group(&mut self, start: usize) -> Result<Node, QueryError> {
        self.at += 1;
        self.skip_space();
        match self.peek() {
            None => return Err(wrong(start, messages::NOT_CLOSED)),
            Some(')') => return Err(wrong(start, messages::NOTHING_BETWEEN)),
            Some(_) => {}
        }
        let node = self.either()?;
        if self.peek() != Some(')') {
            return Err(wrong(start, messages::NOT_CLOSED));
        }
        self.at += 1;
        Ok(node)
    }

    /// The text between two quotation marks; `\"` stands for a quotation mark, `\\` for a backslash.
    fn quoted(&mut self) -> Result<String, QueryError> {
        let start = self.at;
        self.at += 1;
        let mut text = String::new();
        while let Some(c) = self.peek() {
            self.at += 1;
            match c {
                c if is_quote(c) => return Ok(text),
                '\\' if self
                    .peek()
                    .is_some_and(|next| next == '\\' || is_quote(next)) =>
                {
                    text.extend(self.peek());
                    self.at += 1;
                }
                c => text.push(c),
            }
        }
        Err(wrong(start, messages::QUOTE_NOT_CLOSED))
    }

    fn field_or_word(&mut self) -> Result<Node, QueryError> {
        let start = self.at;
        let mut text = String::new();
        while let Some(c) = self.peek() {
            if c.is_whitespace() || c == '(' || c == ')' || is_quote(c) {
                break;
            }
            self.at += 1;
            if c == ':' {
                let value = self.value(&text)?;
                self.count(start)?;
                let node = value::field(start, &text, &value)?;
                self.note_name(start, Some(&text), &value.text);
                if matches!(node, Node::Forms(_)) && value.text.eq_ignore_ascii_case("unarchived") {
                    self.query.leaves_out_archive = true;
                } else if let Node::Forms(matching) = node {
                    self.query.matching = Some(matching);
                } else if text.eq_ignore_ascii_case("place") && !value.quoted {
                    self.note_word(start, &value.text);
                }
                return Ok(node);
            }
            text.push(c);
        }
        self.note_word(start, &text);
        let last = self.at == self.chars.len();
        self.words(start, &text, last, true)
    }

    /// value = quoted | everything up to white space or a parenthesis
    fn value(&mut self, field: &str) -> Result<Value, QueryError> {
        let at = self.at;
        if self.peek().is_some_and(is_quote) {
            let text = self.quoted()?;
            return Ok(Value {
                at,
                text,
                quoted: true,
            });
        }
        let mut text = String::new();
        while let Some(c) = self.peek() {
            match c {
                c if c.is_whitespace() || c == ')' => break,
                '(' => {
                    let said = messages::QUOTE_PARENTHESES.with("field", field);
                    return Err(wrong(self.at, said));
                }
                c if is_quote(c) => {
                    let said = messages::QUOTE_WHOLE.with("field", field);
                    return Err(wrong(self.at, said));
                }
                c => text.push(c),
            }
            self.at += 1;
        }
        Ok(Value {
            at,
            text,
            quoted: false,
        })
    }

    fn words(
        &mut self,
        at: usize,
        text: &str,
        prefix: bool,
        typos: bool,
    ) -> Result<Node, QueryError> {
        self.count(at)?;
        self.note_name(at, None, text);
        Ok(in_each_spelling(
            text,
            &words(at, text, prefix, typos)?,
            Node::Words,
        ))
    }

    /// Notes the term that was just read, unless it leaves photos out.
    fn note_name(&mut self, start: usize, field: Option<&str>, text: &str) {
        if !self.is_excluding {
            self.query.typed_names.push(TypedName {
                at: start..self.at,
                field: field.map(str::to_owned),
                text: text.trim().to_owned(),
            });
        }
    }

    fn count(&mut self, at: usize) -> Result<(), QueryError> {
        self.terms += 1;
        if self.terms > QUERY_TERMS_MAX {
            let said = messages::TOO_MANY.with("max", QUERY_TERMS_MAX);
            return Err(wrong(at, said));
        }
        Ok(())
    }
}

/// The words of a text, which must have at least one.
pub(super) fn words(at: usize, text: &str, prefix: bool, typos: bool) -> Result<Words, QueryError> {
    let tokens = fold::tokens(text);
    if tokens.is_empty() {
        let said = messages::NO_LETTER.with("given", shown(text));
        return Err(wrong(at, said));
    }
    // A text that ends in punctuation does not end in an incomplete word.
    let prefix = prefix && text.ends_with(char::is_alphanumeric);
    Ok(Words {
        tokens,
        typed: text.trim().to_owned(),
        prefix,
        typos,
    })
}

/// A node for the words of `text`, which matches `müller` also as `mueller`.
pub(super) fn in_each_spelling(text: &str, words: &Words, node: impl Fn(Words) -> Node) -> Node {
    let spellings = fold::spellings(text).into_iter();
    joined(
        spellings
            .map(|tokens| {
                node(Words {
                    tokens,
                    ..words.clone()
                })
            })
            .collect(),
        Node::Or,
    )
}

pub(super) fn not(node: Node) -> Node {
    Node::Not(Box::new(node))
}

pub(super) fn joined(mut nodes: Vec<Node>, join: fn(Vec<Node>) -> Node) -> Node {
    if nodes.len() == 1 {
        nodes.remove(0)
    } else {
        join(nodes)
    }
}

fn is_quote(c: char) -> bool {
    matches!(c, '"' | '“' | '”' | '„')
}
