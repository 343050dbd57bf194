//! Answers what a search asks about faces, things, text and descriptions.

use std::collections::{BTreeMap, HashSet};
use std::sync::{Arc, LazyLock};

use async_trait::async_trait;
use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::services::{Findings, Look};
use kinfolio_search::{Asked, Pattern, Query, Recognised, Searchable, Sort, folded};
use kinfolio_vision::groups::Groups;
use kinfolio_vision::things::{self, Thing};
use kinfolio_vision::{Job, ModelId};

use crate::error::RecognitionError;
use crate::store::{Found, Results};
use crate::{Recognizer, State, grouping, switches};

/// Most photos that a search by similarity finds.
const SIMILAR_MAX: usize = 100;
/// The similarity from which a picture is like another. One in a hundred pairs of unrelated pictures reaches it.
const ALIKE: f32 = 0.4;

#[async_trait]
impl Findings for Recognizer {
    async fn add_to(&self, mut query: Query, text: &str) -> Result<Query> {
        let mut is_asked = false;
        let mut needs_groups = false;
        let mut excludes = false;
        query.clone().recognise::<LibraryError>(&mut |asked| {
            is_asked = true;
            needs_groups |= matches!(asked, Asked::Person(..));
            excludes |= matches!(asked, Asked::Unanalysed);
            Ok(Vec::new())
        })?;
        if !is_asked {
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
            // A model that people have added keeps its released meaning.
            let open = || {
                if excludes && !state.models.has_own_scenes() {
                    unanalysed(state, &here.projection().view())
                } else {
                    Ok(Vec::new())
                }
            };
            // Findings come and go during the search, so it looks before and after.
            let open_before = open()?;
            query.recognise(&mut |asked| match asked {
                Asked::Person(pattern, true) => Ok(suggested(&groups, pattern)),
                Asked::Person(pattern, false) => {
                    without_videos(&here.view(), suggested(&groups, pattern))
                }
                Asked::Thing(pattern, with_built_in) => of_things(state, pattern, with_built_in),
                Asked::Text(pattern) => {
                    matching(state, Job::Text, |found| pattern.is_in(&found.searchable))
                }
                Asked::Like(photo) if here.view().is_hidden(&photo)? => {
                    Err(RecognitionError::NotCompared(photo).into())
                }
                Asked::Like(photo) => like(state, photo),
                Asked::About(text, is_unlimited, filters) => {
                    about(&here, text, is_unlimited, filters)
                }
                Asked::Unanalysed => Ok([open_before.clone(), open()?].concat()),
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
        let mut open = photos.to_vec();
        match self.state.store.contents()?.current(job) {
            Some((_, results)) => {
                // These jobs give an embedding, unless they have given up the photo.
                let needs_embedding = matches!(job, Job::Things | Job::Scenes);
                open.retain(|photo| {
                    let entry = results.get(photo);
                    entry.is_none_or(|entry| needs_embedding && !entry.has_embedding)
                });
            }
            None if has_model => {}
            // No device has the model, so the photos would wait for ever.
            None => open.clear(),
        }
        let mut wanted = Vec::new();
        for photo in open {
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

    fn looks(&self) -> Result<BTreeMap<FileHash, Look>> {
        let contents = self.state.store.contents()?;
        let faces = contents.current(Job::Faces).map(|(_, results)| results);
        let has_faces = |photo| {
            faces
                .and_then(|all| all.get(&photo))
                .is_some_and(|one| !one.found.faces.is_empty())
        };
        let look = |(photo, found)| Some((photo, look_of(found)?));
        Ok(records(contents.of(Job::Scenes, ModelId::built_in()))
            .filter_map(look)
            .filter(|(photo, _)| !has_faces(*photo))
            .collect())
    }

    fn subjects(&self, photos: &[FileHash]) -> Result<Vec<(bool, Option<Look>)>> {
        let contents = self.state.store.contents()?;
        let faces = contents.current(Job::Faces).map(|(_, results)| results);
        let scenes = contents.of(Job::Scenes, ModelId::built_in());
        let subject = |photo: &FileHash| {
            let has_faces = faces
                .and_then(|all| all.get(photo))
                .is_some_and(|one| !one.found.faces.is_empty());
            let look = scenes.and_then(|all| look_of(&all.get(photo)?.found));
            (has_faces, look.filter(|_| !has_faces))
        };
        Ok(photos.iter().map(subject).collect())
    }
}

fn look_of(found: &Found) -> Option<Look> {
    let shows = |thing: &str| found.things.iter().any(|id| id == thing);
    shows("screenshot")
        .then_some(Look::Screenshot)
        .or(shows("document").then_some(Look::Document))
}

fn names(thing: &Thing) -> impl Iterator<Item = &'static str> {
    [thing.id, thing.german]
        .into_iter()
        .chain(thing.words.iter().copied())
}

fn records(results: Option<Results<'_>>) -> impl Iterator<Item = (FileHash, &Found)> {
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

fn suggested(groups: &Groups, pattern: &Pattern<'_>) -> Vec<FileHash> {
    // People with names come first.
    let people = groups
        .all
        .iter()
        .map_while(|(id, group)| Some((id.name()?, group)));
    let meant = people.filter(|(name, group)| {
        !group.suggestions().is_empty() && pattern.is_in(&Searchable::new(name))
    });
    meant
        .flat_map(|(_, group)| group.suggestions())
        .map(|member| member.photo)
        .collect()
}

fn of_things(state: &State, pattern: &Pattern<'_>, with_built_in: bool) -> Result<Vec<FileHash>> {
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

fn matching(state: &State, job: Job, is_meant: impl Fn(&Found) -> bool) -> Result<Vec<FileHash>> {
    let contents = state.store.contents()?;
    Ok(records(contents.current(job).map(|(_, results)| results))
        .filter(|(_, found)| is_meant(found))
        .map(|(photo, _)| photo)
        .collect())
}

fn unanalysed(state: &State, view: &View) -> Result<Vec<FileHash>> {
    let mut pictures = state.pictures.lock();
    pictures.follow(view)?;
    let contents = state.store.contents()?;
    let model = ModelId::built_in();
    // A photo that the model has given up has a record without an embedding, and may show anything.
    let is_open = |photo: &FileHash| {
        let entry = contents.get(Job::Scenes, model, photo);
        entry.is_none_or(|entry| !entry.has_embedding)
    };
    let photos = pictures.all.keys().chain(&pictures.skipped);
    Ok(photos.copied().filter(is_open).collect())
}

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
    let found = store.best(Job::Things, model, ALIKE, |other| wanted.similarity(other))?;
    Ok(found.iter().take(SIMILAR_MAX).map(|one| one.0).collect())
}

/// Without `is_unlimited`, a model that people have added finds as many photos as in versions before bbfd3aa.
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
    // The analysis frees the encoder's memory later.
    state.news.send_replace(());
    let lowest = description.cut_off(f32::MIN);
    let score = |one: &[i8]| description.score(one);
    let mut found = state
        .store
        .best(Job::Scenes, description.model, lowest, score)?;
    if !is_unlimited && description.model != ModelId::built_in() {
        found.truncate(SIMILAR_MAX);
    }
    let photos = |found: &[(FileHash, f32)]| Vec::from_iter(found.iter().map(|one| one.0));
    let mut least = description.fixed_cut_off();
    if let Some(filters) = filters {
        // A hidden photo would give itself away by raising the cut-off.
        let view = recognizer.showing_hidden(false).view();
        let left = filters.among(photos(&found));
        let first = recognizer
            .projection()
            .index
            .search(&view, &left, Sort::Relevance, None, 1)?;
        let best = found.iter().find(|one| first.ids.contains(&one.0));
        least = description.cut_off(best.map_or(0.0, |one| one.1));
    }
    found.retain(|one| one.1 >= least);
    Ok(photos(&found))
}
