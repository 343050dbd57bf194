//! Converts household settings. Strict, because a partly applied change is worse than none.

use super::{DecodeError, album, device_id, proto};
use crate::field::FieldType;
use crate::people::RecognitionChange;
use crate::settings::{
    NamedToken, Placement, Scope, SettingsChange, SettingsError, Span, TokenHash,
};

pub(super) fn to_wire(change: &SettingsChange) -> proto::SettingsChanged {
    let placements = change.placements.iter().map(|(device, placement)| {
        let (kind, recent_days) = match placement {
            Placement::All => (proto::Placement::All, 0),
            Placement::Recent { days } => (proto::Placement::Recent, *days),
            Placement::OnDemand => (proto::Placement::OnDemand, 0),
        };
        proto::DevicePlacement {
            device: device.0.to_vec(),
            placement: kind.into(),
            recent_days,
        }
    });
    let searches = change.searches.iter();
    let searches = searches.map(|(name, query)| proto::SearchSaved {
        name: name.clone(),
        query: query.clone(),
    });
    proto::SettingsChanged {
        backup: change
            .backup
            .as_ref()
            .map(|b| b.clone().unwrap_or_default()),
        backup_encrypted: change.backup_encrypted,
        scrub_every_s: change.scrub_every.map(Span::as_seconds),
        placements: placements.collect(),
        prune_after_s: change
            .prune_after
            .map(|after| after.map_or(0, Span::as_seconds)),
        time_zone: change
            .time_zone
            .as_ref()
            .map(|name| name.clone().unwrap_or_default()),
        fields: change.fields.iter().map(field_to_wire).collect(),
        searches: searches.collect(),
        tokens: change.tokens.iter().map(token_to_wire).collect(),
        faces: change.recognition.faces,
        things: change.recognition.things,
        text: change.recognition.text,
        birthdays: change
            .birthdays
            .iter()
            .map(|(person, day)| proto::BirthdayChanged {
                person: person.clone(),
                day: day.map(|day| day.to_string()).unwrap_or_default(),
            })
            .collect(),
        phones: change.phones,
        secrets_version: change.secrets_version,
        albums: change.albums.iter().map(album::to_wire).collect(),
        public_address: change.public_address.clone().map(Option::unwrap_or_default),
    }
}

fn token_to_wire((hash, token): (&TokenHash, &Option<NamedToken>)) -> proto::TokenChanged {
    let hash = hash.to_vec();
    let Some(token) = token else {
        return proto::TokenChanged {
            hash,
            ..proto::TokenChanged::default()
        };
    };
    let scope = match token.scope {
        Scope::Phone => proto::TokenScope::Phone,
        Scope::Metrics => proto::TokenScope::Metrics,
        Scope::Read => proto::TokenScope::Read,
        Scope::Add => proto::TokenScope::Add,
        Scope::Family => proto::TokenScope::Family,
        Scope::Edit => proto::TokenScope::Edit,
        Scope::Admin => proto::TokenScope::Admin,
    };
    proto::TokenChanged {
        hash,
        scope: scope.into(),
        name: token.name.clone(),
        created_ms: token.created_ms,
        expires_ms: token.expires_ms,
    }
}

fn token_from_wire(
    token: proto::TokenChanged,
) -> Result<(TokenHash, Option<NamedToken>), DecodeError> {
    let hash = token.hash.try_into().map_err(|_| SettingsError::Token)?;
    let scope = match proto::TokenScope::try_from(token.scope) {
        Ok(proto::TokenScope::Revoked) => return Ok((hash, None)),
        Ok(proto::TokenScope::Phone) => Scope::Phone,
        Ok(proto::TokenScope::Metrics) => Scope::Metrics,
        Ok(proto::TokenScope::Read) => Scope::Read,
        Ok(proto::TokenScope::Add) => Scope::Add,
        Ok(proto::TokenScope::Family) => Scope::Family,
        Ok(proto::TokenScope::Edit) => Scope::Edit,
        Ok(proto::TokenScope::Admin) => Scope::Admin,
        Err(_) => return Err(DecodeError::Newer),
    };
    let token = NamedToken {
        name: token.name,
        scope,
        created_ms: token.created_ms,
        has_expired: false,
        expires_ms: token.expires_ms,
    };
    Ok((hash, Some(token)))
}

fn field_to_wire((name, of): (&String, &Option<FieldType>)) -> proto::FieldDefined {
    let (kind, choices) = match of {
        None => (proto::FieldType::None, Vec::new()),
        Some(FieldType::Text) => (proto::FieldType::Text, Vec::new()),
        Some(FieldType::Number) => (proto::FieldType::Number, Vec::new()),
        Some(FieldType::Date) => (proto::FieldType::Date, Vec::new()),
        Some(FieldType::Choice(choices)) => (proto::FieldType::Choice, choices.clone()),
    };
    proto::FieldDefined {
        name: name.clone(),
        r#type: kind.into(),
        choices,
    }
}

fn field_from_wire(field: proto::FieldDefined) -> Result<(String, Option<FieldType>), DecodeError> {
    let of = match proto::FieldType::try_from(field.r#type) {
        Ok(proto::FieldType::None) => None,
        Ok(proto::FieldType::Text) => Some(FieldType::Text),
        Ok(proto::FieldType::Number) => Some(FieldType::Number),
        Ok(proto::FieldType::Date) => Some(FieldType::Date),
        Ok(proto::FieldType::Choice) => Some(FieldType::Choice(field.choices)),
        Err(_) => return Err(DecodeError::Newer),
    };
    Ok((field.name, of))
}

pub(super) fn from_wire(change: proto::SettingsChanged) -> Result<SettingsChange, DecodeError> {
    let span = |seconds| Span::from_seconds(seconds).ok_or(SettingsError::Span(seconds));
    let prune_after = change.prune_after_s.map(|seconds| match seconds {
        0 => Ok(None),
        seconds => span(seconds).map(Some),
    });
    let placements = change.placements.iter().map(|one| {
        let placement = match proto::Placement::try_from(one.placement) {
            Ok(proto::Placement::All) => Placement::All,
            Ok(proto::Placement::Recent) => Placement::Recent {
                days: one.recent_days,
            },
            Ok(proto::Placement::OnDemand) => Placement::OnDemand,
            Err(_) => return Err(DecodeError::Newer),
        };
        Ok((device_id(&one.device)?, placement))
    });
    let fields = change.fields.into_iter().map(field_from_wire);
    let searches = change.searches.into_iter();
    let tokens = change.tokens.into_iter().map(token_from_wire);
    let albums = change.albums.into_iter().map(album::from_wire);
    let birthdays = change.birthdays.into_iter().map(|one| {
        let day = Some(one.day).filter(|day| !day.is_empty());
        Ok((one.person, day.map(|day| day.parse()).transpose()?))
    });
    let change = SettingsChange {
        birthdays: birthdays.collect::<Result<_, SettingsError>>()?,
        recognition: RecognitionChange {
            faces: change.faces,
            things: change.things,
            text: change.text,
        },
        albums: albums.collect::<Result<_, DecodeError>>()?,
        public_address: change
            .public_address
            .map(|address| Some(address).filter(|address| !address.is_empty())),
        tokens: tokens.collect::<Result<_, DecodeError>>()?,
        phones: change.phones,
        secrets_version: change.secrets_version,
        placements: placements.collect::<Result<_, DecodeError>>()?,
        backup: change.backup.map(|b| Some(b).filter(|b| !b.is_empty())),
        backup_encrypted: change.backup_encrypted,
        scrub_every: change.scrub_every_s.map(span).transpose()?,
        prune_after: prune_after.transpose()?,
        time_zone: change
            .time_zone
            .map(|name| Some(name).filter(|name| !name.is_empty())),
        fields: fields.collect::<Result<_, DecodeError>>()?,
        searches: searches.map(|one| (one.name, one.query)).collect(),
    };
    Ok(change.checked()?)
}
