//! Amounts with a unit: `10mb`, `12.5mp`, with ranges and comparisons.

use std::ops::Bound;

use super::parser::{Value, shown, wrong};
use super::value::comparison;
use super::{Numbers, QueryError, messages};

/// Units with their factors. The last one is the example in messages.
pub(super) type Units = &'static [(&'static str, f64)];

pub(super) const BYTES: Units = &[("", 1.0), ("b", 1.0), ("kb", 1e3), ("gb", 1e9), ("mb", 1e6)];
pub(super) const PIXELS: Units = &[("", 1.0), ("mp", 1e6)];

/// amounts = [ "<" | "<=" | ">" | ">=" ] amount | amount ".." amount
///
/// An amount by itself matches what is rounded to it: `12mp` is 11.5 to 12.5 million pixels.
pub(super) fn range(value: &Value, units: Units) -> Result<Numbers, QueryError> {
    let text = value.text.to_ascii_lowercase();
    let unit = units.last().map_or("", |(unit, _)| unit);
    let fail = || {
        wrong(
            value.at,
            messages::NO_AMOUNT
                .with("given", shown(&value.text))
                .with("unit", unit),
        )
    };
    if let Some((from, to)) = text.split_once("..") {
        // In `5..10mb`, the unit is that of both.
        let from = if from.ends_with(|c: char| c.is_ascii_digit()) {
            format!("{from}{}", to.trim_start_matches(is_of_number))
        } else {
            from.to_owned()
        };
        let ((first, _), (last, _)) = amount(&from, units)
            .zip(amount(to, units))
            .ok_or_else(fail)?;
        if first > last {
            return Err(wrong(
                value.at,
                messages::BACKWARDS.with("given", &value.text),
            ));
        }
        return Ok((Bound::Included(first), Bound::Included(last)));
    }
    let (compare, rest) = comparison(&text);
    let (n, step) = amount(rest, units).ok_or_else(fail)?;
    Ok(match compare {
        "<" => (Bound::Unbounded, Bound::Excluded(n)),
        "<=" => (Bound::Unbounded, Bound::Included(n)),
        ">" => (Bound::Excluded(n), Bound::Unbounded),
        ">=" => (Bound::Included(n), Bound::Unbounded),
        _ => (
            Bound::Included(n.saturating_sub(step / 2)),
            Bound::Included(n.saturating_add(step / 2)),
        ),
    })
}

fn is_of_number(c: char) -> bool {
    c.is_ascii_digit() || c == '.'
}

/// The amount, and the value of its last digit.
fn amount(text: &str, units: Units) -> Option<(u64, u64)> {
    let unit = text.trim_start_matches(is_of_number);
    let number = &text[..text.len() - unit.len()];
    let (_, factor) = units.iter().find(|(name, _)| *name == unit)?;
    let decimals = number.split_once('.').map_or(0, |(_, digits)| digits.len());
    let step = factor / 10_f64.powi(decimals as i32);
    Some((
        (number.parse::<f64>().ok()? * factor).round() as u64,
        step as u64,
    ))
}
