//! The names under which cameras are sold, for those that write only a model number into their files. The rules are
//! model-labelled.

/// Samsung's phones, by the beginning of the model number. Longer beginnings come first.
const GALAXY: [(&str, &str); 18] = [
    ("GT-I93", "S3"),
    ("GT-I95", "S4"),
    ("SM-G90", "S5"),
    ("SM-G92", "S6"),
    ("SM-G93", "S7"),
    ("SM-G95", "S8"),
    ("SM-G96", "S9"),
    ("SM-G97", "S10"),
    ("SM-G98", "S20"),
    ("SM-G99", "S21"),
    ("SM-S90", "S22"),
    ("SM-S91", "S23"),
    ("SM-S92", "S24"),
    ("SM-S93", "S25"),
    ("SM-N", "Note"),
    ("SM-T", "Tab"),
    ("SM-", ""),
    ("GT-I", ""),
];

const GENERATIONS: [&str; 4] = ["II", "III", "IV", "V"];

/// What people call this camera, if its model does not say it.
pub(crate) fn common_name(make: &str, model: &str) -> Option<String> {
    let model = model.trim();
    match make.split_whitespace().next()?.to_lowercase().as_str() {
        "samsung" => galaxy(model),
        "sony" => sony(model),
        "panasonic" if model.starts_with("DMC-") || model.starts_with("DC-") => {
            Some("Lumix".to_owned())
        }
        _ => None,
    }
}

fn galaxy(model: &str) -> Option<String> {
    let (_, name) = GALAXY.iter().find(|(start, _)| model.starts_with(start))?;
    // SM-A525F is the A52. Older phones of the series, such as SM-A520F, were called A5.
    let series = model
        .strip_prefix("SM-A")
        .and_then(|number| number.get(..3));
    Some(match series {
        Some(number) if !number.ends_with('0') => format!("Galaxy A{}", number.get(..2)?),
        _ => format!("Galaxy {name}"),
    })
}

/// ILCE-7RM4 is the a7R IV.
fn sony(model: &str) -> Option<String> {
    let number = match model.split_once('-')? {
        ("DSC", _) => return Some("Cyber-shot Cybershot".to_owned()),
        ("ILCE" | "ILCA", number) => number,
        ("SLT" | "DSLR", number) => number.strip_prefix('A')?,
        _ => return None,
    };
    let (number, generation) = number.split_once('M').unwrap_or((number, ""));
    let generation = generation
        .chars()
        .next()
        .and_then(|digit| digit.to_digit(10));
    let generation = generation.and_then(|n| GENERATIONS.get(n.checked_sub(2)? as usize));
    Some(format!("Alpha a{number} {}", generation.unwrap_or(&"")))
}
