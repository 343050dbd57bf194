//! Settings that two devices changed without knowing of each other. The later change applies, and the replaced value
//! is kept until an author who has seen both decides.

use std::collections::BTreeMap;

use kinfolio_chain::{DeviceId, EditId};
use serde::{Deserialize, Serialize};

use super::{SettingsChange, Span, TokenHash};
use crate::author::Author;
use crate::conflict::{Conflict, Field, FieldValue, Written};
use crate::field::FieldType;
use crate::register::Register;

/// A setting of the household.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Setting {
    /// [`Settings::backup`](super::Settings::backup)
    #[serde(rename = "Bucket")]
    Backup,
    /// [`Settings::backup_encrypted`](super::Settings::backup_encrypted)
    #[serde(rename = "BucketEncrypted")]
    BackupEncrypted,
    /// [`Settings::scrub_every`](super::Settings::scrub_every)
    ScrubEvery,
    /// [`Settings::prune_after`](super::Settings::prune_after)
    PruneAfter,
    /// [`Settings::time_zone`](super::Settings::time_zone)
    TimeZone,
    /// [`Settings::placement`](super::Settings::placement) of a device, by its id.
    Placement([u8; 16]),
    /// One of [`Settings::fields`](super::Settings::fields).
    Field(String),
    /// One of [`Settings::searches`](super::Settings::searches).
    Search(String),
}

/// A setting that two or more devices changed without knowing of each other's change.
#[derive(Clone, Debug, PartialEq)]
pub struct SettingConflict {
    /// The setting.
    pub setting: Setting,
    /// The current value; `None` if the setting was removed.
    pub kept: (Option<String>, Written),
    /// The replaced values, oldest first; at least one.
    pub replaced: Vec<(Option<String>, Written)>,
}

/// The last writer of each setting.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Writers {
    /// The settings whose conflicts people are asked about.
    reported: BTreeMap<Setting, Register<Option<String>>>,
    public_address: Register<Option<String>>,
    phones: Register<bool>,
    faces: Register<bool>,
    things: Register<bool>,
    text: Register<bool>,
    /// The device on which each token was made.
    pub tokens: BTreeMap<TokenHash, [u8; 16]>,
}

/// Writes a new value, if there is one, and replaces it with the one that counts.
fn merge<T: Clone + PartialEq + Into<FieldValue>>(
    register: &mut Register<T>,
    author: &Author,
    value: &mut Option<T>,
) {
    if let Some(new) = value.take() {
        register.write(author, new);
        *value = register.value().cloned();
    }
}

impl Writers {
    /// Records the writer of a change. Where another person's value is later, the change gets that one.
    pub fn write(&mut self, author: &Author, change: &mut SettingsChange) {
        for (setting, value) in change.parts() {
            let register = self.reported.entry(setting.clone()).or_default();
            register.write(author, value);
            if !register.is_last_by(&author.stamp) {
                change.set(&setting, register.value().cloned().flatten());
            }
        }
        for (hash, token) in &change.tokens {
            match token {
                Some(_) => self.tokens.insert(*hash, author.stamp.edit().device.0),
                None => self.tokens.remove(hash),
            };
        }
        merge(&mut self.public_address, author, &mut change.public_address);
        merge(&mut self.phones, author, &mut change.phones);
        merge(&mut self.faces, author, &mut change.recognition.faces);
        merge(&mut self.things, author, &mut change.recognition.things);
        merge(&mut self.text, author, &mut change.recognition.text);
    }

    /// The settings that were changed by several people at once.
    pub fn conflicts(&self) -> Vec<SettingConflict> {
        let text = |written: Written| match &written.value {
            FieldValue::Own(text) => (text.clone(), written),
            _ => (None, written),
        };
        let conflict = |(setting, register): (&Setting, &Register<_>)| {
            let Conflict { kept, replaced, .. } = register.conflict(Field::Own(String::new()))?;
            Some(SettingConflict {
                setting: setting.clone(),
                kept: text(kept),
                replaced: replaced.into_iter().map(text).collect(),
            })
        };
        self.reported.iter().filter_map(conflict).collect()
    }
}

fn field(of: &FieldType) -> String {
    match of {
        FieldType::Text => "text".to_owned(),
        FieldType::Number => "number".to_owned(),
        FieldType::Date => "date".to_owned(),
        // A choice is always a single line.
        FieldType::Choice(choices) => format!("choice:\n{}", choices.join("\n")),
    }
}

fn field_of(text: &str) -> Option<FieldType> {
    match text {
        "text" => Some(FieldType::Text),
        "number" => Some(FieldType::Number),
        "date" => Some(FieldType::Date),
        text => {
            let choices = text.strip_prefix("choice:\n")?;
            Some(FieldType::Choice(
                choices.lines().map(str::to_owned).collect(),
            ))
        }
    }
}

impl SettingConflict {
    /// The change that makes one of the values current and resolves the conflict; `None` if `edit` wrote none of
    /// them.
    pub fn choose(&self, edit: &EditId) -> Option<SettingsChange> {
        let mut values = self.replaced.iter().chain([&self.kept]);
        let (value, _) = values.find(|(_, written)| written.edit == *edit)?;
        let mut change = SettingsChange::default();
        change.set(&self.setting, value.clone())?;
        Some(change)
    }
}

impl SettingsChange {
    /// Sets a value from its text. `None` if that is not valid.
    fn set(&mut self, setting: &Setting, value: Option<String>) -> Option<()> {
        match setting {
            Setting::Backup => self.backup = Some(value),
            Setting::BackupEncrypted => {
                self.backup_encrypted = Some(value.as_deref() == Some("true"));
            }
            Setting::ScrubEvery => self.scrub_every = value.as_ref()?.parse().ok(),
            Setting::PruneAfter => {
                let after = value.as_deref().map(str::parse).transpose();
                self.prune_after = Some(after.ok()?);
            }
            Setting::TimeZone => self.time_zone = Some(value),
            Setting::Placement(device) => {
                let placement = value.as_ref()?.parse().ok()?;
                self.placements.insert(DeviceId(*device), placement);
            }
            Setting::Field(name) => {
                let of = value.as_deref().and_then(field_of);
                self.fields.insert(name.clone(), of);
            }
            Setting::Search(name) => {
                self.searches.insert(name.clone(), value);
            }
        }
        Some(())
    }

    /// Each changed setting with its new value as text.
    fn parts(&self) -> Vec<(Setting, Option<String>)> {
        let span = |span: &Span| span.to_string();
        let mut parts = Vec::new();
        if let Some(backup) = &self.backup {
            parts.push((Setting::Backup, backup.clone()));
        }
        if let Some(encrypted) = self.backup_encrypted {
            parts.push((Setting::BackupEncrypted, Some(encrypted.to_string())));
        }
        if let Some(every) = &self.scrub_every {
            parts.push((Setting::ScrubEvery, Some(span(every))));
        }
        if let Some(after) = &self.prune_after {
            parts.push((Setting::PruneAfter, after.as_ref().map(span)));
        }
        if let Some(time_zone) = &self.time_zone {
            parts.push((Setting::TimeZone, time_zone.clone()));
        }
        for (device, placement) in &self.placements {
            parts.push((Setting::Placement(device.0), Some(placement.to_string())));
        }
        for (name, of) in &self.fields {
            parts.push((Setting::Field(name.clone()), of.as_ref().map(field)));
        }
        for (name, query) in &self.searches {
            parts.push((Setting::Search(name.clone()), query.clone()));
        }
        parts
    }
}
