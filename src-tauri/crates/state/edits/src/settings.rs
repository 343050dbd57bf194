//! Household settings, which are the same on all devices.
//!
//! Contains values and their text forms. A later change of a setting wins; settings that a change does not include
//! stay as they are. This module does not depend on the effect of the settings.

mod conflicts;
mod placement;
mod tokens;

use std::collections::BTreeMap;

use kinfolio_chain::DeviceId;
use serde::{Deserialize, Serialize};

use crate::album::AlbumSetting;
use crate::field::{self, FieldError, FieldType};
use crate::label::{LabelKind, addressable};
use crate::people::{Birthday, BirthdayLog, Recognition, RecognitionChange};
use crate::settings_error::{PRUNE_MIN, SCRUB_MIN, SEARCH_CHARS_MAX, SEARCH_NAME_CHARS_MAX};
pub use crate::settings_error::{RECENT_DAYS_MAX, SettingsError, TOKEN_NAME_CHARS_MAX};
pub use crate::span::{ParseSpanError, Span};
pub use conflicts::Writers;
pub use conflicts::{Setting, SettingConflict};
pub use placement::{ParsePlacementError, Placement};
pub use tokens::{NamedToken, Scope, TOKENS_MAX, TokenChanges, TokenHash, is_token_name};

/// Maximum length of a backup's address in bytes.
pub const BACKUP_ADDRESS_BYTES_MAX: usize = 100;

/// Default number of days that count as recent.
pub const RECENT_DAYS: u32 = 90;

/// Maximum number of custom fields.
pub const FIELDS_MAX: usize = 100;
/// Maximum number of saved searches.
pub const SEARCHES_MAX: usize = 500;

/// Maximum length of a time zone's name in bytes.
const TIME_ZONE_BYTES_MAX: usize = 60;

/// Maximum length of the public address in bytes.
const ADDRESS_BYTES_MAX: usize = 300;

/// The household's settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settings {
    /// The backup's address, without secrets; `None` if there is no backup.
    #[serde(rename = "bucket")]
    pub backup: Option<String>,
    /// Whether files in the backup are to be encrypted.
    #[serde(rename = "bucket_encrypted")]
    pub backup_encrypted: bool,
    /// How often a device checks all its originals.
    pub scrub_every: Span,
    /// How long a voter can be offline before it stops counting towards the quorum; `None`: forever.
    pub prune_after: Option<Span>,
    /// Where the family lives, as an IANA time zone such as `Europe/Berlin`; `None` if nobody has set it. It applies to
    /// dates in UTC if neither the place nor the time zone of the importing device is known.
    pub time_zone: Option<String>,
    placements: BTreeMap<[u8; 16], Placement>,
    /// The household's custom fields, by name.
    pub fields: BTreeMap<String, FieldType>,
    /// Saved searches: their queries by name.
    pub searches: BTreeMap<String, String>,
    /// The named tokens.
    pub tokens: BTreeMap<TokenHash, NamedToken>,
    /// Changes whenever a secret of the household does. The secrets are not in the ledger.
    pub secrets_version: u64,
    /// Where visitors from outside reach a device, such as `https://photos.example.org`; `None` if they cannot.
    pub public_address: Option<String>,
    /// Whether phones may upload.
    pub phones: bool,
    /// What devices recognise in photos.
    pub recognition: Recognition,
    /// The birthdays of people.
    pub birthdays: BirthdayLog,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            backup: None,
            backup_encrypted: false,
            scrub_every: Span::days(30),
            prune_after: Some(Span::days(30)),
            time_zone: None,
            placements: BTreeMap::new(),
            fields: BTreeMap::new(),
            searches: BTreeMap::new(),
            tokens: BTreeMap::new(),
            secrets_version: 0,
            public_address: None,
            phones: false,
            recognition: Recognition::default(),
            birthdays: BirthdayLog::default(),
        }
    }
}

impl Settings {
    /// Which originals a device keeps.
    pub fn placement(&self, device: DeviceId) -> Placement {
        self.placements.get(&device.0).copied().unwrap_or_default()
    }

    /// Applies a change.
    pub fn apply(&mut self, change: SettingsChange) {
        if let Some(backup) = change.backup {
            self.backup = backup;
        }
        if let Some(encrypted) = change.backup_encrypted {
            self.backup_encrypted = encrypted;
        }
        if let Some(scrub_every) = change.scrub_every {
            self.scrub_every = scrub_every;
        }
        if let Some(prune_after) = change.prune_after {
            self.prune_after = prune_after;
        }
        if let Some(time_zone) = change.time_zone {
            self.time_zone = time_zone;
        }
        self.recognition.apply(change.recognition);
        self.phones = change.phones.unwrap_or(self.phones);
        if let Some(address) = change.public_address {
            self.public_address = address;
        }
        for (device, placement) in change.placements {
            self.placements.insert(device.0, placement);
        }
        define(&mut self.fields, change.fields, FIELDS_MAX);
        define(&mut self.searches, change.searches, SEARCHES_MAX);
        define(&mut self.tokens, change.tokens, TOKENS_MAX);
        self.secrets_version = change.secrets_version.unwrap_or(self.secrets_version);
    }

    /// Removes the settings of a device that left the household.
    pub fn forget(&mut self, device: DeviceId) -> bool {
        self.placements.remove(&device.0).is_some()
    }
}

/// A change of the household's settings; `None` keeps a setting.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SettingsChange {
    /// [`Settings::bucket`]
    pub backup: Option<Option<String>>,
    /// [`Settings::bucket_encrypted`]
    pub backup_encrypted: Option<bool>,
    /// [`Settings::scrub_every`]
    pub scrub_every: Option<Span>,
    /// [`Settings::prune_after`]
    pub prune_after: Option<Option<Span>>,
    /// [`Settings::time_zone`].
    pub time_zone: Option<Option<String>>,
    /// [`Settings::placement`] of these devices.
    pub placements: BTreeMap<DeviceId, Placement>,
    /// [`Settings::fields`] to define, or to remove (`None`).
    pub fields: BTreeMap<String, Option<FieldType>>,
    /// [`Settings::searches`] to save, or to remove (`None`).
    pub searches: BTreeMap<String, Option<String>>,
    /// [`Settings::tokens`].
    pub tokens: TokenChanges,
    /// [`Settings::secrets_version`]. Needs the same.
    pub secrets_version: Option<u64>,
    /// [`Settings::public_address`].
    pub public_address: Option<Option<String>>,
    /// [`Settings::phones`].
    pub phones: Option<bool>,
    /// Settings of albums, each with the album's name. Needs the same.
    pub albums: Vec<(String, AlbumSetting)>,
    /// [`Settings::recognition`].
    pub recognition: RecognitionChange,
    /// Birthdays to set or to remove, each with the person's name. Needs the same.
    pub birthdays: Vec<(String, Option<Birthday>)>,
}

/// Applies definitions, up to the maximum number.
fn define<K: Ord, T>(all: &mut BTreeMap<K, T>, change: BTreeMap<K, Option<T>>, most: usize) {
    for (name, definition) in change {
        match definition {
            Some(definition) if all.len() < most || all.contains_key(&name) => {
                all.insert(name, definition);
            }
            Some(_) => {}
            None => {
                all.remove(&name);
            }
        }
    }
}

impl SettingsChange {
    /// Validates the change.
    ///
    /// # Errors
    /// [`SettingsError`] describes the first invalid value.
    pub fn checked(self) -> Result<SettingsChange, SettingsError> {
        if self == SettingsChange::default() {
            return Err(SettingsError::Nothing);
        }
        if let Some(Some(backup)) = &self.backup {
            let odd = |c: char| c.is_control() || matches!(c, '?' | '@' | '#');
            if backup.is_empty() || backup.len() > BACKUP_ADDRESS_BYTES_MAX || backup.contains(odd)
            {
                return Err(SettingsError::Backup);
            }
        }
        match self.scrub_every {
            Some(every) if every < SCRUB_MIN => return Err(SettingsError::Scrub(every)),
            _ => {}
        }
        match self.prune_after {
            Some(Some(after)) if after < PRUNE_MIN => return Err(SettingsError::Prune(after)),
            _ => {}
        }
        if let Some(Some(name)) = &self.time_zone {
            // Which names exist depends on the device, so the caller checks that.
            let fits = |c: char| c.is_ascii_alphanumeric() || "/_+-".contains(c);
            if name.is_empty() || name.len() > TIME_ZONE_BYTES_MAX || !name.chars().all(fits) {
                let name = name.chars().take(TIME_ZONE_BYTES_MAX).collect();
                return Err(SettingsError::TimeZone(name));
            }
        }
        if let Some(Some(address)) = &self.public_address
            && (address.is_empty()
                || address.len() > ADDRESS_BYTES_MAX
                || address.contains(char::is_control))
        {
            return Err(SettingsError::Address);
        }
        for placement in self.placements.values() {
            placement.checked()?;
        }
        for (name, query) in &self.searches {
            let chars = name.chars().count();
            let named = (1..=SEARCH_NAME_CHARS_MAX).contains(&chars) && name.trim() == name;
            let short = query
                .iter()
                .all(|query| query.chars().count() <= SEARCH_CHARS_MAX);
            if !named || !short || name.chars().any(char::is_control) {
                return Err(SettingsError::Search);
            }
        }
        if !self
            .tokens
            .values()
            .flatten()
            .all(|token| is_token_name(&token.name))
        {
            return Err(SettingsError::Token);
        }
        if self
            .birthdays
            .iter()
            .any(|(name, _)| LabelKind::People.label(name).is_err())
        {
            return Err(SettingsError::Birthday);
        }
        let fields = self.fields.into_iter().map(|(name, of)| {
            let of = of.map(FieldType::checked).transpose()?;
            Ok((field::name(&name)?, of))
        });
        let fields = fields.collect::<Result<_, FieldError>>()?;
        let albums = self.albums.into_iter().map(|(album, setting)| {
            let album = LabelKind::Albums
                .label(&album)
                .map_err(|_| SettingsError::Album)?;
            Ok((album, setting.checked()?))
        });
        let albums = albums.collect::<Result<_, SettingsError>>()?;
        let searches = self.searches.into_iter();
        let searches = searches.map(|(name, query)| (addressable(&name).to_owned(), query));
        let birthdays = self.birthdays.into_iter();
        let birthdays = birthdays.map(|(name, day)| (addressable(&name).to_owned(), day));
        Ok(SettingsChange {
            searches: searches.collect(),
            birthdays: birthdays.collect(),
            fields,
            albums,
            ..self
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placements_round_trip() {
        let check = |text: &str, expect: Option<&str>| {
            let got = text.parse::<Placement>().ok().map(|one| one.to_string());
            assert_eq!(got.as_deref(), expect, "{text:?}");
        };
        check("all", Some("all"));
        check("recent", Some("recent:90"));
        check("recent:7", Some("recent:7"));
        check("on-demand", Some("on-demand"));
        for none in [
            "",
            "some",
            "recent:",
            "recent:0",
            "recent:36501",
            "recent:-1",
            "All",
        ] {
            check(none, None);
        }
    }

    #[test]
    fn invalid_settings_are_rejected_with_a_reason() {
        let backup = |backup: &str| SettingsChange {
            backup: Some(Some(backup.to_owned())),
            ..SettingsChange::default()
        };
        assert!(backup("s3://photos/home").checked().is_ok());
        for bad in [
            "",
            "s3://key@photos",
            "az://c?sig=x",
            "s3://a\nb",
            &"x".repeat(101),
        ] {
            assert_eq!(backup(bad).checked(), Err(SettingsError::Backup), "{bad:?}");
        }
        let often = SettingsChange {
            scrub_every: Some(Span::seconds(5)),
            ..SettingsChange::default()
        };
        let often = often.checked().unwrap_err().to_string();
        assert!(often.contains("5s") && often.contains("1h"), "{often}");
        let soon = SettingsChange {
            prune_after: Some(Some(Span::hours(23))),
            ..SettingsChange::default()
        };
        let soon = soon.checked().unwrap_err().to_string();
        assert!(soon.contains("23h") && soon.contains("1d"), "{soon}");
        let zone = |name: &str| SettingsChange {
            time_zone: Some(Some(name.to_owned())),
            ..SettingsChange::default()
        };
        assert!(zone("America/Port-au-Prince").checked().is_ok());
        for bad in ["", "Köln", "a b", &"x".repeat(61)] {
            let refused = zone(bad).checked();
            assert!(
                matches!(refused, Err(SettingsError::TimeZone(_))),
                "{bad:?}"
            );
        }
        assert_eq!(
            SettingsChange::default().checked(),
            Err(SettingsError::Nothing)
        );
    }
}
