//! Converts guessed values.

use kinfolio_metadata::{Position, WallTime};

use super::{DecodeError, position_to_wire, proto, taken};
use crate::guess::{Guess, GuessSource};
use crate::payload::ChangeError;

pub(super) fn time_to_wire(guess: Guess<WallTime>) -> proto::GuessedTime {
    proto::GuessedTime {
        time: Some(taken::time_to_wire(guess.value)),
        source: source_to_wire(guess.source).into(),
    }
}

pub(super) fn time_from_wire(guess: proto::GuessedTime) -> Result<Guess<WallTime>, DecodeError> {
    Ok(Guess {
        value: taken::time_from_wire(guess.time.ok_or(ChangeError::Nothing)?),
        source: source_from_wire(guess.source)?,
    })
}

pub(super) fn place_to_wire(guess: Guess<Position>) -> proto::GuessedPosition {
    proto::GuessedPosition {
        position: Some(position_to_wire(guess.value)),
        source: source_to_wire(guess.source).into(),
    }
}

pub(super) fn place_from_wire(
    guess: proto::GuessedPosition,
) -> Result<Guess<Position>, DecodeError> {
    let proto::Position { lat, lon } = guess.position.ok_or(ChangeError::Nothing)?;
    Ok(Guess {
        value: Position::new(lat, lon).ok_or(ChangeError::Position { lat, lon })?,
        source: source_from_wire(guess.source)?,
    })
}

fn source_to_wire(source: GuessSource) -> proto::GuessSource {
    match source {
        GuessSource::Neighbours => proto::GuessSource::Neighbours,
        GuessSource::Folder => proto::GuessSource::Folder,
        GuessSource::Clock => proto::GuessSource::Clock,
        GuessSource::Track => proto::GuessSource::Track,
        GuessSource::TripRegion => proto::GuessSource::TripRegion,
        GuessSource::TripCountry => proto::GuessSource::TripCountry,
    }
}

fn source_from_wire(source: i32) -> Result<GuessSource, DecodeError> {
    Ok(match source.try_into().map_err(|_| DecodeError::Newer)? {
        proto::GuessSource::Neighbours => GuessSource::Neighbours,
        proto::GuessSource::Folder => GuessSource::Folder,
        proto::GuessSource::Clock => GuessSource::Clock,
        proto::GuessSource::Track => GuessSource::Track,
        proto::GuessSource::TripRegion => GuessSource::TripRegion,
        proto::GuessSource::TripCountry => GuessSource::TripCountry,
    })
}
