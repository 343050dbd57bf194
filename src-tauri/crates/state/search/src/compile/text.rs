//! Compiles the words of a query: what they match in texts and among places, and how well.

use tantivy::query::{FuzzyTermQuery, PhraseQuery};
use tantivy::schema::Field;
use tantivy::{Score, Term};

use super::{Compiler, token};
use crate::as_typed::{self, Evidence};
use crate::filter::Filter;
use crate::folder_years;
use crate::forms::{TYPO_CHARS_MIN, is_typo};
use crate::known_words::KnownWord;
use crate::marks::terms::Labels;
use crate::parts::{self, ENDING_CHARS_MIN};
use crate::place_names::{Fits, InRow};
use crate::query::{Flag, Words};
use crate::typed_word::tokens_of;
use crate::words::BEGINNING_CHARS_MAX;

const SCORE_EXACT: Score = 4.0;
const SCORE_FORM: Score = 3.0;
const SCORE_PREFIX: Score = 2.0;
const SCORE_PART: Score = 1.5;
pub(super) const SCORE_TYPO: Score = 1.0;

/// Kinds of match with their scores.
type Ways = Vec<(Score, Filter)>;

impl Compiler<'_> {
    /// Words without a field.
    pub(super) fn anywhere(&self, words: &Words) -> Filter {
        let everywhere = self.in_all_fields(words);
        let whole_name = Words {
            prefix: false,
            typos: false,
            ..words.clone()
        };
        let labels = &self.vocabulary.labels;
        let is_in_trip_name = || {
            let named = labels.with_row(self.fields.text, &words.tokens);
            named.iter().any(|label| labels.trips().contains(label))
        };
        if !self.query.knows_trip_albums()
            || !is_in_trip_name()
            || self.as_place(&whole_name, false, false).is_empty()
        {
            return everywhere;
        }
        // A photo from Oslo is not from Sweden, although it is in the album "Norway and Sweden, July 2022".
        let strictly = Compiler {
            skips_trip_names: true,
            ..*self
        };
        let has_position = token(self.fields.flag, Flag::Gps.token());
        let elsewhere = Filter::all([
            has_position,
            Filter::Not(Box::new(strictly.in_all_fields(words))),
        ]);
        Filter::all([everywhere, Filter::Not(Box::new(elsewhere))])
    }

    /// The labels among these whose words count.
    fn counting(&self, mut labels: Labels) -> Labels {
        labels.retain(|label| {
            let is_skipped =
                self.skips_trip_names && self.vocabulary.labels.trips().contains(label);
            !is_skipped && !self.other_people.contains(label)
        });
        labels
    }

    fn in_all_fields(&self, words: &Words) -> Filter {
        let known = self
            .query
            .known
            .iter()
            .find(|known| words.tokens == [known.word.as_str()]);
        let mut ways = self.in_text(self.fields.text, words, known);
        // People rely on what a minus leaves out, so only other labels are taken from it.
        if let Some(known) = known.filter(|_| self.is_excluding) {
            let labels = self.any_word(self.fields.text, known.near.iter().map(|(word, _)| word));
            let loosely = self.unscored_words(self.fields.text, words);
            ways.push((
                SCORE_TYPO,
                Filter::all([loosely, Filter::Not(Box::new(labels))]),
            ));
        }
        let is_unknown = known.is_none();
        let as_place = Words {
            prefix: words.prefix && is_unknown,
            typos: words.typos && is_unknown,
            ..words.clone()
        };
        ways.extend(self.as_place(&as_place, is_unknown, self.is_exact()));
        if words.typos {
            ways.extend(self.other_forms(&words.tokens.concat(), known));
        }
        if self.has_forms() {
            let exactly = Words {
                typos: false,
                ..as_place
            };
            let in_folders = match &words.tokens[..] {
                [year] if folder_years::is_year(year) => self.year_of_folder(year),
                _ => self.unscored_words(self.fields.folders, &exactly),
            };
            ways.push((SCORE_TYPO, in_folders));
        }
        ways.sort_by(|one, other| other.0.total_cmp(&one.0));
        Filter::Tiers(ways)
    }

    /// Photos in a folder whose name has this year, and another word that was typed in a row with it.
    fn year_of_folder(&self, year: &str) -> Filter {
        let field = self.fields.folder_years;
        let rows = self.query.rows.iter();
        let rows = rows.filter(|row| row.iter().any(|word| word.tokens == [year]));
        let mut pairs = Vec::new();
        for word in rows.flatten().filter(|word| word.tokens != [year]) {
            for other in &word.tokens {
                let term = folder_years::term(year, other);
                pairs.push(if word.is_open {
                    let term = Term::from_field_text(field, &term);
                    self.by_tantivy(&FuzzyTermQuery::new_prefix(term, 0, true))
                } else {
                    token(field, &term)
                });
            }
        }
        Filter::Any(pairs)
    }

    /// The value of `place:`.
    pub(super) fn in_place(&self, words: &Words) -> Filter {
        let named = self.in_text(self.fields.place_words, words, None);
        unscored(
            self.as_place(words, true, self.is_exact())
                .into_iter()
                .chain(named),
        )
    }

    pub(super) fn unscored_words(&self, field: Field, words: &Words) -> Filter {
        unscored(self.in_text(field, words, None))
    }

    /// Consecutive words. If the last word may be incomplete, it need not directly follow the others.
    fn in_text(&self, field: Field, words: &Words, known: Option<&KnownWord>) -> Ways {
        let Some((last, others)) = words.tokens.split_last() else {
            return Vec::new();
        };
        if self.is_exact() {
            return vec![(SCORE_EXACT, self.row_as_typed(field, words))];
        }
        let mut ways = vec![(SCORE_EXACT, self.row(field, &words.tokens))];
        if words.prefix {
            let before = (!others.is_empty()).then(|| self.row(field, others));
            let near = known
                .into_iter()
                .flat_map(|known| &known.near)
                .filter(|(word, _)| word.starts_with(last));
            let not_near =
                near.map(|(word, _)| Filter::Not(Box::new(self.any_word(field, [word]))));
            ways.push((
                SCORE_PREFIX,
                Filter::all(
                    before
                        .into_iter()
                        .chain([self.beginning(field, last)])
                        .chain(not_near),
                ),
            ));
        }
        let is_word = others.is_empty() && last.chars().all(char::is_alphabetic);
        if (words.typos || words.prefix) && !known.is_some_and(|known| known.is_name) {
            let is_open = words.prefix && is_word && last.chars().count() >= ENDING_CHARS_MIN;
            let part = match &parts::runs(&words.tokens)[..] {
                [run] if is_open => self.beginning(field, run),
                runs => self.row(field, runs),
            };
            ways.push((SCORE_PART, part));
        }
        if words.typos && known.is_none() && is_word && last.chars().count() >= TYPO_CHARS_MIN {
            let mistyped = FuzzyTermQuery::new(Term::from_field_text(field, last), 1, true);
            let labels = self.vocabulary.labels.with_typo(field, last);
            ways.push((
                SCORE_TYPO,
                self.by_tantivy(&mistyped)
                    .or_labelled(self.counting(labels)),
            ));
        }
        // A plural that counts as a typo or a completion of other words is no wrong result.
        if known.is_some_and(|known| !known.is_name) && words.typos {
            let allows_typos = last.chars().count() >= TYPO_CHARS_MIN;
            let mut forms = self.vocabulary.forms.inflected(last);
            forms.retain(|form| {
                is_typo(last, form) && (allows_typos || words.prefix && form.starts_with(last))
            });
            ways.push((SCORE_TYPO, self.any_word(self.fields.described, forms)));
        }
        ways
    }

    /// Forms only ever add photos. So a search shows all that the same words would edit.
    pub(super) fn has_forms(&self) -> bool {
        self.query.has_forms() && !self.is_excluding
    }

    fn other_forms(&self, word: &str, known: Option<&KnownWord>) -> Ways {
        if !self.has_forms() {
            return Vec::new();
        }
        let forms = &self.vocabulary.forms;
        let mut inflected = forms.inflected(word);
        let mut compounds = forms.compounds(word);
        if let Some(known) = known.filter(|known| known.is_name && word.is_ascii()) {
            // A name is found in "Omas Torte" and "Italienurlaub", but not in Johanna.
            inflected.retain(|form| form.strip_suffix('s') == Some(word));
            compounds.retain(|other| {
                kinfolio_places::is_country(&known.word) && other.starts_with(word)
            });
        }
        [(SCORE_FORM, inflected), (SCORE_PART, compounds)]
            .map(|(score, words)| (score, self.any_word(self.fields.described, words)))
            .into()
    }

    /// Photos that have an area for each of the words. With `is_exact`, the words must spell its whole name.
    fn as_place(&self, words: &Words, may_be_beginning: bool, is_exact: bool) -> Ways {
        let mut rows = Vec::new();
        for row in &self.query.rows {
            let is_open = row.last().is_some_and(|last| last.is_open);
            for at in (0..row.len()).filter(|&at| row[at].tokens == words.tokens) {
                rows.push((
                    tokens_of(row),
                    tokens_of(&row[..at]).len(),
                    is_open && (may_be_beginning || at + 1 < row.len()),
                ));
            }
        }
        // A word that is repeated more often adds nothing but time.
        rows.truncate(4);
        if rows.is_empty() {
            rows.push((words.tokens.clone(), 0, false));
        }
        let mut fits = vec![Fits::default(); words.tokens.len()];
        for (row, first, is_open) in &rows {
            for (nth, fits) in fits.iter_mut().enumerate() {
                let asked = InRow {
                    row,
                    at: first + nth,
                    is_open: words.prefix && nth + 1 == words.tokens.len(),
                    completes_names: *is_open && self.has_forms() && !is_exact,
                    typos: words.typos && words.tokens.len() == 1,
                    may_be_part: !is_exact,
                };
                self.vocabulary.places.find(asked, fits);
            }
        }
        let tiers = [SCORE_EXACT, SCORE_PREFIX, SCORE_TYPO]
            .into_iter()
            .enumerate();
        let tiers = tiers.filter(|&(tier, _)| fits.iter().any(|fits| !fits[tier].is_empty()));
        let has_trips = self.query.has_forms() && self.query.knows_trips();
        let fields = [
            Some(self.fields.area),
            has_trips.then_some(self.fields.trip_area),
        ];
        let in_any = |fits: &Fits, tier: usize| {
            let in_field = |field| self.any_word(field, fits[..=tier].iter().flatten());
            Filter::Any(fields.into_iter().flatten().map(in_field).collect())
        };
        let up_to = |tier| Filter::all(fits.iter().map(|fits| in_any(fits, tier)));
        tiers.map(|(tier, score)| (score, up_to(tier))).collect()
    }

    /// Photos with a word that starts with this.
    fn beginning(&self, field: Field, beginning: &str) -> Filter {
        let is_short = beginning.chars().count() <= BEGINNING_CHARS_MAX;
        let documents = if field == self.fields.text && is_short {
            token(self.fields.beginning, beginning)
        } else {
            let term = Term::from_field_text(field, beginning);
            self.by_tantivy(&FuzzyTermQuery::new_prefix(term, 0, true))
        };
        documents
            .or_labelled(self.counting(self.vocabulary.labels.with_beginning(field, beginning)))
    }

    /// Consecutive tokens.
    fn row(&self, field: Field, tokens: &[String]) -> Filter {
        let labels = self.vocabulary.labels.with_row(field, tokens);
        self.row_in_documents(field, tokens)
            .or_labelled(self.counting(labels))
    }

    /// Consecutive whole words, with the accents that were typed.
    fn row_as_typed(&self, field: Field, words: &Words) -> Filter {
        // A place has several spellings, and the values of custom fields are compared as a whole.
        if field == self.fields.place_words || field == self.fields.own {
            return self.row(field, &words.tokens);
        }
        let typed = as_typed::words(&words.typed);
        let spelled = typed.iter().map(|word| match Evidence::of(field, word) {
            Evidence::Present(term) => token(self.fields.spelling, &term),
            Evidence::Absent(term) => Filter::Not(Box::new(token(self.fields.spelling, &term))),
        });
        let folded = self.row_in_documents(field, &words.tokens);
        let terms = &self.vocabulary.labels;
        let labels = terms.named(terms.with_row(field, &words.tokens), |name| {
            let name = as_typed::words(name);
            typed.iter().all(|word| name.contains(word))
        });
        Filter::all([folded].into_iter().chain(spelled)).or_labelled(self.counting(labels))
    }

    fn row_in_documents(&self, field: Field, tokens: &[String]) -> Filter {
        match tokens {
            [] => Filter::NOTHING,
            [only] => token(field, only),
            _ => {
                let terms = tokens
                    .iter()
                    .map(|token| Term::from_field_text(field, token));
                self.by_tantivy(&PhraseQuery::new(terms.collect()))
            }
        }
    }

    fn any_word(&self, field: Field, words: impl IntoIterator<Item: AsRef<str>>) -> Filter {
        let mut terms = Vec::new();
        let mut labels = Vec::new();
        for word in words {
            terms.push(Term::from_field_text(field, word.as_ref()));
            labels.extend(self.vocabulary.labels.with_term(field, word.as_ref()));
        }
        Filter::Terms(terms).or_labelled(self.counting(labels))
    }
}

fn unscored(ways: impl IntoIterator<Item = (Score, Filter)>) -> Filter {
    Filter::Any(ways.into_iter().map(|(_, way)| way).collect())
}
