//! Answers the parts of a search that need findings: suggested people, things, text, similar photos and descriptions.
//! It implements the core's [`Findings`].
//!
//! The index does not hold findings. For `person:anna thing:dog`, the query asks this module for each term, as an
//! [`Asked`], and gets a list of photos back.
//!
//! A search can decide what a link shows, so excluding must err on the safe side. `-about:beach` also excludes the
//! photos that are not analysed yet, because any of them may show a beach.

use std::collections::HashSet;
use std::sync::{Arc, LazyLock};

use async_trait::async_trait;
use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::query::Findings;
use kinfolio_search::{Asked, Pattern, Query, Recognised, Sort, folded};
use kinfolio_vision::groups::Groups;
use kinfolio_vision::things::{self, Thing};
use kinfolio_vision::{Job, ModelId};

use crate::error::RecognitionError;
use crate::store::{Found, Results};
use crate::{Recognizer, State, grouping, switches};

/// A search by similarity finds at most this many photos.
const SIMILAR_MAX: usize = 100;
/// The least similarity at which two pictures count as alike. One in a hundred pairs of unrelated pictures reaches it.
const SIMILARITY_MIN: f32 = 0.4;

#[async_trait]
impl Findings for Recognizer {
    async fn add_to(&self, mut query: Query, text: &str) -> Result<Query> {
        let mut needs_findings = false;
        let mut needs_groups = false;
        let mut needs_unanalysed = false;
        // A dry run on a copy shows what the query needs, so that most searches need no findings at all.
        query.clone().recognise::<LibraryError>(&mut |asked| {
            needs_findings = true;
            needs_groups |= matches!(asked, Asked::Person(..));
            needs_unanalysed |= matches!(asked, Asked::Unanalysed);
            Ok(Vec::new())
        })?;
        if !needs_findings {
            return Ok(query);
        }
        let groups = if needs_groups {
            grouping::groups_if_ready(self).await?
        } else {
            Arc::default()
        };
        let here = self.clone();
        let text = text.to_owned();
        let add = move || {
            let state = &here.state;
            // With a model that people have added, `-about:` does not exclude unanalysed photos. Stored searches
            // rely on that, and must keep their meaning.
            let find_unanalysed = || {
                if needs_unanalysed && !state.models.has_own_scenes() {
                    unanalysed(state, &here.projection().view())
                } else {
                    Ok(Vec::new())
                }
            };
            // Findings can arrive or be deleted during the search. A photo counts as unanalysed if it is so before or
            // after the descriptions are matched.
            let unanalysed_before = find_unanalysed()?;
            query.recognise(&mut |asked| match asked {
                Asked::Person(pattern, true) => Ok(suggested(&groups, pattern)),
                Asked::Person(pattern, false) => {
                    without_videos(&here.view(), suggested(&groups, pattern))
                }
                Asked::Thing(pattern, with_built_in) => {
                    showing_thing(state, pattern, with_built_in)
                }
                Asked::Text(pattern) => {
                    matching(state, Job::Text, |found| pattern.is_in(&found.searchable))
                }
                // A hidden photo gives the same error as an unknown one.
                Asked::Like(photo) if here.view().is_hidden(&photo)? => {
                    Err(RecognitionError::NotCompared(photo).into())
                }
                Asked::Like(photo) => like(state, photo),
                Asked::About(text, is_unlimited, filters) => {
                    about(&here, text, is_unlimited, filters)
                }
                Asked::Unanalysed => Ok([unanalysed_before.clone(), find_unanalysed()?].concat()),
                Asked::Parts(photos) => parts(&here.view(), photos),
                Asked::AboutAll
                    if state.store.contents()?.current(Job::Scenes).is_none()
                        || !state.models.has_own_scenes() =>
                {
                    Ok(Vec::new())
                }
                Asked::AboutAll => Ok(about(&here, &text, false, None).unwrap_or_default()),
            })?;
            Ok(query)
        };
        self.tasks().blocking(add).await
    }

    fn unanalysed(
        &self,
        view: &View,
        kind: Recognised,
        photos: &[FileHash],
        only_awaited: bool,
    ) -> Result<Vec<FileHash>> {
        let job = match kind {
            Recognised::Faces => Job::Faces,
            Recognised::Things => Job::Things,
            Recognised::Text => Job::Text,
            Recognised::Descriptions => Job::Scenes,
        };
        if !switches::jobs(view.recognition()?).contains(&job) {
            return Ok(Vec::new());
        }
        let has_model = self.state.models.model(job).is_ok();
        let mut waiting = photos.to_vec();
        match self.state.store.contents()?.current(job) {
            Some((_, results)) => {
                // These jobs give an embedding, unless they have given up the photo.
                let needs_embedding = matches!(job, Job::Things | Job::Scenes);
                waiting.retain(|photo| {
                    let entry = results.get(photo);
                    entry.is_none_or(|entry| needs_embedding && !entry.has_embedding)
                });
            }
            None if has_model || !only_awaited => {}
            // No device has the model, so the photos would wait for ever.
            None => waiting.clear(),
        }
        let mut wanted = Vec::new();
        for photo in waiting {
            let is_video = view
                .shown_picture(&photo)?
                .is_some_and(|picture| picture.is_video);
            wanted.extend((job.takes_videos() || !is_video).then_some(photo));
        }
        Ok(wanted)
    }

    fn is_thing(&self, word: &str) -> bool {
        static WORDS: LazyLock<HashSet<String>> =
            LazyLock::new(|| things::all().iter().flat_map(names).map(folded).collect());
        WORDS.contains(word)
    }
}

/// All words by which a thing can be searched for, in English and German.
fn names(thing: &Thing) -> impl Iterator<Item = &'static str> {
    [thing.id, thing.german]
        .into_iter()
        .chain(thing.words.iter().copied())
}

pub(crate) fn records(results: Option<Results<'_>>) -> impl Iterator<Item = (FileHash, &Found)> {
    results
        .into_iter()
        .flat_map(Results::all)
        .map(|(photo, entry)| (*photo, &*entry.found))
}

fn without_videos(view: &View, photos: Vec<FileHash>) -> Result<Vec<FileHash>> {
    let mut kept = Vec::new();
    for photo in photos {
        let picture = view.shown_picture(&photo)?;
        kept.extend(picture.filter(|picture| !picture.is_video).map(|_| photo));
    }
    Ok(kept)
}

/// The other files of `photos`, such as the videos of Live Photos.
fn parts(view: &View, photos: &[FileHash]) -> Result<Vec<FileHash>> {
    let mut parts = Vec::new();
    for photo in photos {
        parts.extend(
            view.files_of_photo(photo)?
                .into_iter()
                .filter(|file| file != photo),
        );
    }
    Ok(parts)
}

/// The photos with an unconfirmed face of a person whose name matches `pattern`.
fn suggested(groups: &Groups, pattern: &Pattern<'_>) -> Vec<FileHash> {
    // The groups are sorted with the named ones first, so `map_while` can stop at the first unnamed group.
    let people = groups
        .all
        .iter()
        .map_while(|(id, group)| Some((id.name()?, group)));
    let everybody: Vec<&str> = people.clone().map(|(name, _)| name).collect();
    let meant = people.filter(|(name, group)| {
        !group.suggestions().is_empty() && pattern.means_person(name, &everybody)
    });
    meant
        .flat_map(|(_, group)| group.suggestions())
        .map(|member| member.photo)
        .collect()
}

/// The photos that show a thing which `pattern` names. If `with_built_in`, the things that the built-in model for
/// descriptions has named count too.
fn showing_thing(
    state: &State,
    pattern: &Pattern<'_>,
    with_built_in: bool,
) -> Result<Vec<FileHash>> {
    let contents = state.store.contents()?;
    let named = contents.current(Job::Things).map(|(_, results)| results);
    let described = contents
        .of(Job::Scenes, ModelId::built_in())
        .filter(|_| with_built_in);
    if named.or(described).is_none() {
        return Ok(Vec::new());
    }
    let is_meant = |thing: &&Thing| names(thing).any(|name| pattern.means(name));
    let meant: Vec<_> = things::all()
        .iter()
        .filter(is_meant)
        .map(|thing| thing.id)
        .collect();
    if meant.is_empty() {
        return Ok(Vec::new());
    }
    let shows =
        |(_, found): &(_, &Found)| found.things.iter().any(|id| meant.contains(&id.as_str()));
    let all = records(named).chain(records(described));
    Ok(all.filter(shows).map(|(photo, _)| photo).collect())
}

/// The photos whose findings for `job` satisfy `is_meant`.
fn matching(state: &State, job: Job, is_meant: impl Fn(&Found) -> bool) -> Result<Vec<FileHash>> {
    let contents = state.store.contents()?;
    Ok(records(contents.current(job).map(|(_, results)| results))
        .filter(|(_, found)| is_meant(found))
        .map(|(photo, _)| photo)
        .collect())
}

/// All photos for which the built-in model for descriptions has no embedding, including hidden and trashed photos.
fn unanalysed(state: &State, view: &View) -> Result<Vec<FileHash>> {
    let mut pictures = state.pictures.lock();
    pictures.catch_up(view)?;
    let contents = state.store.contents()?;
    let model = ModelId::built_in();
    // A photo that the model has given up has a record without an embedding, and may show anything.
    let lacks_embedding = |photo: &FileHash| {
        let entry = contents.get(Job::Scenes, model, photo);
        entry.is_none_or(|entry| !entry.has_embedding)
    };
    let photos = pictures.all.keys().chain(&pictures.skipped);
    Ok(photos.copied().filter(lacks_embedding).collect())
}

/// The photos that look most like `photo`, the best first.
fn like(state: &State, photo: FileHash) -> Result<Vec<FileHash>> {
    let store = &state.store;
    let missing = || RecognitionError::NotCompared(photo);
    let model = store
        .contents()?
        .current(Job::Things)
        .ok_or_else(missing)?
        .0;
    let wanted = store
        .embedding(Job::Things, model, photo)?
        .ok_or_else(missing)?;
    let found = store.best(Job::Things, model, SIMILARITY_MIN, |other| {
        wanted.similarity(other)
    })?;
    Ok(found.iter().take(SIMILAR_MAX).map(|hit| hit.0).collect())
}

/// The photos that fit the description `text`, the best first.
///
/// With `filters`, the results are guesses, and the cut-off depends on the best photo that passes the filters. Without
/// them the cut-off is fixed, because the search may be stored or shared: deleting the best photo must not put weaker
/// ones on a link.
///
/// Unless `is_unlimited`, a model that people have added finds at most [`SIMILAR_MAX`] photos, as in versions before
/// bbfd3aa.
fn about(
    recognizer: &Recognizer,
    text: &str,
    is_unlimited: bool,
    filters: Option<&Query>,
) -> Result<Vec<FileHash>> {
    let state = &recognizer.state;
    let description = state
        .models
        .describe(text)
        .map_err(RecognitionError::NoSceneModel)?;
    // The text encoder is loaded now. Wake the analysis, which unloads it once it is idle.
    state.news.send_replace(());
    // No cut-off can be lower than this, so photos with a lower score need not be collected.
    let lowest = description.cut_off(f32::MIN);
    let score = |embedding: &[i8]| description.score(embedding);
    let mut found = state
        .store
        .best(Job::Scenes, description.model, lowest, score)?;
    if !is_unlimited && description.model != ModelId::built_in() {
        found.truncate(SIMILAR_MAX);
    }
    let photos = |found: &[(FileHash, f32)]| Vec::from_iter(found.iter().map(|hit| hit.0));
    let mut cut_off_score = description.fixed_cut_off();
    if let Some(filters) = filters {
        // Ignore hidden photos here. One of them could reveal that it exists by raising the cut-off.
        let view = recognizer.showing_hidden(false).view();
        let filtered = filters.among(photos(&found));
        let first =
            recognizer
                .projection()
                .index
                .search(&view, &filtered, Sort::Relevance, None, 1)?;
        let best = found.iter().find(|hit| first.ids.contains(&hit.0));
        cut_off_score = description.cut_off(best.map_or(0.0, |hit| hit.1));
    }
    found.retain(|hit| hit.1 >= cut_off_score);
    Ok(photos(&found))
}
