//! Answers what a search asks about faces, things, text and descriptions.

use std::sync::Arc;

use async_trait::async_trait;
use kinfolio_catalog::PhotoId;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::services::Findings;
use kinfolio_search::{Asked, Pattern, Query, Searchable};
use kinfolio_vision::groups::Groups;
use kinfolio_vision::things::{self, Thing};
use kinfolio_vision::{Embedding, Job};

use crate::error::RecognitionError;
use crate::store::{Record, Results};
use crate::{Recognizer, State, grouping};

/// Most photos that a search by similarity finds.
const SIMILAR_MAX: usize = 100;
/// The similarity from which a picture is like another. One in a hundred pairs of unrelated pictures reaches it.
const ALIKE: f32 = 0.4;

#[async_trait]
impl Findings for Recognizer {
    async fn add_to(&self, mut query: Query, text: &str) -> Result<Query> {
        let (mut is_asked, mut needs_groups) = (false, false);
        query.clone().recognise::<LibraryError>(&mut |asked| {
            is_asked = true;
            needs_groups |= matches!(asked, Asked::Person(_));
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
        let (here, text) = (self.clone(), text.to_owned());
        let add = move || {
            let state = &here.state;
            query.recognise(&mut |asked| match asked {
                Asked::Person(pattern) => Ok(suggested(&groups, pattern)),
                Asked::Thing(pattern) => of_things(state, pattern),
                Asked::Text(pattern) => {
                    matching(state, Job::Text, |record| pattern.is_in(&record.text))
                }
                Asked::Like(photo) if here.view().is_hidden(&photo)? => {
                    Err(RecognitionError::NotCompared(photo).into())
                }
                Asked::Like(photo) => like(state, photo),
                Asked::About(text) => about(state, text),
                Asked::AboutAll if state.store.contents()?.current(Job::Scenes).is_none() => {
                    Ok(Vec::new())
                }
                Asked::AboutAll => Ok(about(state, &text).unwrap_or_default()),
            })?;
            Ok(query)
        };
        self.blocking(add).await
    }
}

fn suggested(groups: &Groups, pattern: &Pattern<'_>) -> Vec<PhotoId> {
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

fn of_things(state: &State, pattern: &Pattern<'_>) -> Result<Vec<PhotoId>> {
    if state.store.contents()?.current(Job::Things).is_none() {
        return Ok(Vec::new());
    }
    let is_meant = |thing: &&Thing| {
        [thing.id, thing.german]
            .iter()
            .chain(&thing.words)
            .any(|name| pattern.means(name))
    };
    let meant: Vec<_> = things::all()
        .iter()
        .filter(is_meant)
        .map(|thing| thing.id)
        .collect();
    if meant.is_empty() {
        return Ok(Vec::new());
    }
    matching(state, Job::Things, |record| {
        record
            .findings
            .things
            .iter()
            .any(|id| meant.contains(&id.as_str()))
    })
}

fn matching(state: &State, job: Job, is_meant: impl Fn(&Record) -> bool) -> Result<Vec<PhotoId>> {
    let contents = state.store.contents()?;
    let records = contents
        .current(job)
        .into_iter()
        .flat_map(|(_, results)| results.by_photo.values());
    Ok(records
        .filter(|record| is_meant(record))
        .map(|record| record.photo)
        .collect())
}

fn like(state: &State, photo: PhotoId) -> Result<Vec<PhotoId>> {
    let contents = state.store.contents()?;
    let wanted = contents
        .record(Job::Things, &photo)
        .and_then(|record| record.findings.embedding.as_ref());
    let wanted = wanted.ok_or(RecognitionError::NotCompared(photo))?;
    Ok(nearest(
        contents.current(Job::Things).map(|(_, results)| results),
        wanted,
        ALIKE,
    ))
}

fn about(state: &State, text: &str) -> Result<Vec<PhotoId>> {
    let (model, wanted, threshold) = state
        .models
        .describe(text)
        .map_err(RecognitionError::NoSceneModel)?;
    Ok(nearest(
        state.store.contents()?.of(Job::Scenes, model),
        &wanted,
        threshold,
    ))
}

fn nearest(results: Option<&Results>, wanted: &Embedding, threshold: f32) -> Vec<PhotoId> {
    let records = results
        .into_iter()
        .flat_map(|results| results.by_photo.values());
    let all = records.filter_map(|record| {
        Some((
            record.findings.embedding.as_ref()?.similarity(wanted),
            record.photo,
        ))
    });
    let mut near: Vec<_> = all
        .filter(|(similarity, _)| *similarity >= threshold)
        .collect();
    near.sort_by(|a, b| b.0.total_cmp(&a.0));
    near.into_iter()
        .take(SIMILAR_MAX)
        .map(|(_, photo)| photo)
        .collect()
}
