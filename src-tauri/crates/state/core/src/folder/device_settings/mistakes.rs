//! Turns a parse error of `library.toml` into advice for the person who has edited the file: the number of the wrong
//! line, and what is expected there.
//!
//! The parser's own messages do not help, because they name Rust types, and take a misspelt number such as `4 GB` for a
//! text without quotes.

use toml_edit::de::Error;

/// The most characters of the wrong line that the error quotes.
const QUOTED_CHARS_MAX: usize = 100;

/// Replaces the parser's `error` about `text` by an error that quotes the line and says what is expected there.
pub(super) fn explain(text: &str, error: &Error) -> Error {
    let at = error.span().map_or(0, |span| span.start);
    let before = text.trim_end().bytes().take(at);
    let number = 1 + before.filter(|byte| *byte == b'\n').count();
    let lines = text.trim_start_matches('\u{feff}').lines();
    let lines: Vec<_> = lines.take(number).map(str::trim).collect();
    let advice = match error.message() {
        message if message.contains("duplicate") => {
            "this is in the file twice, so remove one of them"
        }
        message if message.contains("escape") || message.contains("unicode") => {
            r"write a backslash twice, as \\"
        }
        _ => expected(&lines),
    };
    let line = lines.last().copied().unwrap_or_default().chars();
    let line: String = line
        .filter(|c| !c.is_control())
        .take(QUOTED_CHARS_MAX)
        .collect();
    serde::de::Error::custom(format!("line {number} ({line}): {advice}"))
}

/// What is expected in the last of these lines.
fn expected(lines: &[&str]) -> &'static str {
    // A list can continue over several lines, so the setting may have begun above the wrong line.
    let begins_setting = |line: &&&str| line.starts_with(|c: char| c.is_alphabetic() || c == '[');
    let setting = lines.iter().rfind(begins_setting);
    let section = lines.iter().rfind(|line| line.starts_with('['));
    let [setting, section] = [setting, section].map(|line| line.map_or("", |line| name(line)));
    match (section, setting) {
        ("", "household" | "device") => r#"expected a name in quotes, such as "Miller""#,
        (_, "limits") => {
            "expected [limits] on a line of its own, with lines such as import_threads = 4 below it"
        }
        (_, "import_threads") => {
            "expected a whole number without quotes, such as import_threads = 4, or 0 for one per core"
        }
        (_, "upload_bytes_max") => {
            "expected a whole number of bytes without quotes or a unit, such as 4000000000"
        }
        (_, "peers") => {
            "expected [[peers]] on a line of its own, with a line for device and one for addresses below it"
        }
        ("peers", "device") => "expected the whole id of a device in quotes, not its name",
        (_, "addresses") => {
            r#"expected a list of IP addresses with ports, such as addresses = ["192.168.1.7:8788"]"#
        }
        _ => r#"expected name = "text", name = 4, a [section], or a comment after #"#,
    }
}

/// The name of the setting or section in a line.
fn name(line: &str) -> &str {
    let mut words = line.split(['[', ']', '=', ':', ' ', '\t']);
    let path = words.find(|word| !word.is_empty()).unwrap_or_default();
    path.rsplit('.').next().unwrap_or(path)
}

#[cfg(test)]
mod tests {
    use super::super::DeviceSettings;

    fn error_text(text: &str) -> String {
        DeviceSettings::parse(text).unwrap_err().to_string()
    }

    #[test]
    fn a_mistake_is_told_with_its_line_and_what_is_expected() {
        for (text, line, advice) in [
            ("[limits]\nimport_threads = \"many\"", 2, "a whole number"),
            ("[limits]\r\nimport_threads = -1\r\n", 2, "a whole number"),
            ("[limits]\nimport_threads =\n", 2, "a whole number"),
            ("limits.import_threads = 1.5", 1, "a whole number"),
            ("[limits]\nupload_bytes_max = 4 GB", 2, "number of bytes"),
            ("limits = 3", 1, "[limits] on a line"),
            ("\u{feff}household = Müller", 1, "a name in quotes"),
            ("device = 7", 1, "a name in quotes"),
            (r#"device = "Home\PC""#, 1, "backslash"),
            ("device = 'a'\ndevice = 'b'", 2, "twice"),
            ("device = 'a'\nmy notes", 2, "a comment"),
            ("\n[peers]\naddresses = []", 2, "[[peers]] on a line"),
            ("\n[[peers]]\naddresses = []", 2, "a line for device"),
            ("[[peers]]\ndevice = 'Laptop'", 2, "id of a device"),
            ("[[peers]]\naddresses = '10.0.0.1:1'", 2, "a list of IP"),
            ("[[peers]]\naddresses = [\n'nas',\n]", 3, "a list of IP"),
        ] {
            let error = error_text(text);
            assert!(
                error.starts_with(&format!("line {line} (")) && error.contains(advice),
                "{text}: {error}"
            );
        }
    }

    #[test]
    fn each_setting_of_the_template_has_advice_of_its_own() {
        let template = DeviceSettings::template("Miller", "PC");
        for (name, _) in template.lines().filter_map(|line| line.split_once(" = ")) {
            let error = error_text(&format!("{} = ?", name.trim_start_matches("# ")));
            assert!(!error.contains(super::expected(&[])), "{error}");
        }
    }
}
