//! Desktop entries: the files that tell a desktop how to start Kinfolio
//! (<https://specifications.freedesktop.org/desktop-entry-spec/latest/>).

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use kinfolio_common::files;
use kinfolio_common::platform::System;
use kinfolio_library::layout;
use sha2::{Digest, Sha256};

/// Base name of Kinfolio's own files and icons.
pub const ID: &str = "app.kinfolio.desktop";

/// How to start this app with its current library.
#[derive(Clone, Debug)]
pub struct Launch {
    program: PathBuf,
    /// The library's folder, unless it is the default one.
    data: Option<PathBuf>,
}

impl Launch {
    /// The running program, with the library in `data`.
    ///
    /// # Errors
    /// The system does not report the program's path.
    pub fn new(data: &Path) -> io::Result<Self> {
        // The program inside an AppImage is in a temporary folder, which is gone after the app ends.
        let image = env::var_os("APPIMAGE").map(PathBuf::from);
        let program = image.map_or_else(env::current_exe, Ok)?;
        let usual = layout::default_folder();
        let data = std::path::absolute(data)?;
        Ok(Self {
            program,
            data: (usual.as_deref() != Some(data.as_path())).then_some(data),
        })
    }

    /// The name of the entry; each library has its own.
    pub fn id(&self) -> String {
        let Some(data) = &self.data else {
            return ID.to_owned();
        };
        let digest = Sha256::digest(data.as_os_str().as_encoded_bytes());
        format!("{ID}.{}", hex::encode(&digest[..8]))
    }

    /// File name of the entry on Linux.
    pub fn file_name(&self) -> String {
        format!("{}.desktop", self.id())
    }

    /// The program and its arguments, escaped for a desktop entry, a property list or the registry.
    ///
    /// # Errors
    /// A path is not valid UTF-8.
    pub fn words(&self, system: System) -> io::Result<Vec<String>> {
        let word = |path| {
            text(path).map(|path| match system {
                System::Linux => quoted(path),
                System::MacOs => quick_xml::escape::minimal_escape(path).into_owned(),
                // A single backslash would escape the quote.
                System::Windows if path.ends_with('\\') => format!("\"{path}\\\""),
                System::Windows => format!("\"{path}\""),
            })
        };
        let mut words = vec![word(&self.program)?];
        if let Some(data) = &self.data {
            words.extend(["--data".to_owned(), word(data)?]);
        }
        Ok(words)
    }

    /// "Kinfolio", followed by the library's folder if it is not the default one.
    pub fn title(&self) -> String {
        let folder = self.data.as_deref().and_then(Path::file_name);
        folder.map_or_else(
            || "Kinfolio".to_owned(),
            |folder| format!("Kinfolio ({})", folder.to_string_lossy()),
        )
    }

    /// The content of the entry, with a final line break. `more` is added unchanged to the end of the command line;
    /// `lines` follow.
    ///
    /// # Errors
    /// A path is not valid UTF-8, which desktop entries require.
    pub fn entry(&self, more: &str, lines: &[(&str, &str)]) -> io::Result<String> {
        let command = self.words(System::Linux)?.join(" ");
        let title = self.title();
        let command = format!("{command} {more}");
        let mut entry = String::from("[Desktop Entry]\nType=Application\nVersion=1.5\n");
        let first = [("Name", title.as_str()), ("Exec", command.as_str())];
        for (key, value) in first.iter().chain(lines) {
            entry.extend([*key, "=", &escaped(value), "\n"]);
        }
        Ok(entry)
    }
}

/// Writes a file, and creates its folder if it is missing.
///
/// # Errors
/// The file system returns an error. The message includes the path.
pub fn write(path: &Path, content: &[u8]) -> io::Result<()> {
    let parent = path.parent().unwrap_or(path);
    fs::create_dir_all(parent)
        .and_then(|()| fs::write(path, content))
        .map_err(|error| at(path, &error))
}

/// Removes a file if it exists.
///
/// # Errors
/// The file system returns an error. The message includes the path.
pub fn remove(path: &Path) -> io::Result<()> {
    files::ignore_missing(files::remove_file(path)).map_err(|error| at(path, &error))
}

/// One of the user's own folders, if it was found.
///
/// # Errors
/// The home folder is unknown.
pub fn folder(found: Option<PathBuf>) -> io::Result<PathBuf> {
    found.ok_or_else(|| io::Error::other("cannot find your home folder: HOME is not set"))
}

fn at(path: &Path, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{}: {error}", path.display()))
}

fn text(path: &Path) -> io::Result<&str> {
    let refused = || io::Error::other(format!("{}: the path is not valid UTF-8", path.display()));
    path.to_str().ok_or_else(refused)
}

/// Quotes one argument of a command line, whatever characters it contains.
fn quoted(argument: &str) -> String {
    let mut quoted = String::from("\"");
    for character in argument.chars() {
        match character {
            '"' | '`' | '$' | '\\' => quoted.extend(['\\', character]),
            '%' => quoted.push_str("%%"),
            other => quoted.push(other),
        }
    }
    quoted.push('"');
    quoted
}

/// Escapes a value, so that it stays on one line.
fn escaped(value: &str) -> String {
    let value = value.replace('\\', "\\\\").replace('\n', "\\n");
    value.replace('\r', "\\r").replace('\t', "\\t")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_escaped_as_each_system_reads_them() {
        let launch = Launch {
            program: "Zoë & Ben/app".into(),
            data: Some(r"E:\".into()),
        };
        assert_eq!(
            System::ALL.map(|system| launch.words(system).unwrap().join(" ")),
            [
                r#""Zoë & Ben/app" --data "E:\\""#,
                r"Zoë &amp; Ben/app --data E:\",
                r#""Zoë & Ben/app" --data "E:\\""#
            ]
        );
    }

    fn launch(program: &str, data: Option<&str>) -> Launch {
        Launch {
            program: program.into(),
            data: data.map(PathBuf::from),
        }
    }

    #[test]
    fn paths_are_quoted_according_to_the_specification() {
        let check = |program: &str, data: Option<&str>, expect: &str| {
            let entry = launch(program, data).entry("%F", &[]).unwrap();
            let command = entry
                .lines()
                .find(|line| line.starts_with("Exec="))
                .unwrap();
            assert_eq!(command, format!("Exec={expect}"));
        };
        check(
            "/usr/bin/kinfolio-desktop",
            None,
            "\"/usr/bin/kinfolio-desktop\" %F",
        );
        check(
            "/a b/k",
            Some("/my photos"),
            "\"/a b/k\" --data \"/my photos\" %F",
        );
        check("/50%/k", None, "\"/50%%/k\" %F");
        check("/$HOME/`k`", None, r#""/\\$HOME/\\`k\\`" %F"#);
        check(r#"/a"b\c/k"#, None, r#""/a\\"b\\\\c/k" %F"#);
        check("/two\nlines/k", None, r#""/two\nlines/k" %F"#);
    }

    #[test]
    fn each_library_has_an_entry_of_its_own() {
        let usual = launch("/k", None);
        assert_eq!(usual.file_name(), "app.kinfolio.desktop.desktop");
        assert_eq!(usual.title(), "Kinfolio");
        let one = launch("/k", Some("/one"));
        let two = launch("/k", Some("/two"));
        assert_ne!(one.file_name(), two.file_name());
        assert_ne!(one.file_name(), usual.file_name());
        assert_eq!(two.title(), "Kinfolio (two)");
    }

    #[cfg(unix)]
    #[test]
    fn a_path_that_is_not_valid_utf8_is_refused() {
        use std::os::unix::ffi::OsStrExt;
        let program = std::ffi::OsStr::from_bytes(b"/\xff/k").into();
        let launch = Launch {
            program,
            data: None,
        };
        let refused = launch.entry("%F", &[]).unwrap_err().to_string();
        assert!(refused.contains("not valid UTF-8"), "{refused}");
    }
}
