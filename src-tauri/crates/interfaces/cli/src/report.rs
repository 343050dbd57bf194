//! Tells the user why a command has failed.

use std::io;
use std::process::ExitCode;

use crate::command::chosen::ends_as_file;
use crate::failure::Failure;
use crate::output::{print_error, safe};

/// Prints the error to stderr and returns the exit code.
pub(crate) fn report(failure: &Failure) -> ExitCode {
    if matches!(failure, Failure::Print(source) if source.kind() == io::ErrorKind::BrokenPipe) {
        // The reader closed the pipe, as `head` does.
        return ExitCode::SUCCESS;
    }
    print_error(&format!("kinfolio: {failure}"));
    if let Failure::BadQuery { query, problem } = failure {
        print_error(&pointed(query, problem.at.unwrap_or(0)));
        if ends_as_file(query) && !query.contains('/') {
            print_error(&format!(
                "If this is a file name, write ./ before it: \"./{}\"",
                safe(query)
            ));
        }
    }
    ExitCode::from(failure.exit_code())
}

/// Returns the query with a caret under the character at `at`.
fn pointed(query: &str, at: u32) -> String {
    // Tabs and line breaks would misplace the caret.
    let line: String = query
        .chars()
        .map(|c| if c.is_control() { ' ' } else { c })
        .collect();
    let at = usize::try_from(at).unwrap_or(usize::MAX);
    let at = at.min(line.chars().count());
    format!("  {line}\n  {}^", " ".repeat(at))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_caret_points_at_the_error_position() {
        let check = |query: &str, at: u32, expect: &str| assert_eq!(pointed(query, at), expect);
        check("tag:", 4, "  tag:\n      ^");
        check("ä b:x", 2, "  ä b:x\n    ^");
        check("a\tb", 99, "  a b\n     ^");
        check("", 0, "  \n  ^");
    }
}
