//! Converts file names to text. A name can contain invalid UTF-8 or control characters, or a path if it comes from a
//! browser. The displayed and recorded text is printable and can be converted back to the same bytes.

use std::ffi::OsStr;
use std::path::Path;

use kinfolio_common::platform::System;

/// Converts a name to printable text without loss: invalid UTF-8 and control characters become `\xNN`, and a
/// backslash becomes `\\`. Different names always give different texts.
pub fn escaped(name: &OsStr) -> String {
    let mut out = String::new();
    for chunk in name.as_encoded_bytes().utf8_chunks() {
        for c in System::of_files().given_name(chunk.valid()).chars() {
            match c {
                '\\' => out.push_str("\\\\"),
                c if c.is_control() => {
                    let mut buffer = [0; 4];
                    for byte in c.encode_utf8(&mut buffer).bytes() {
                        push_byte(&mut out, byte);
                    }
                }
                c => out.push(c),
            }
        }
        for byte in chunk.invalid() {
            push_byte(&mut out, *byte);
        }
    }
    out
}

/// [`escaped`] for a path. The separators of Windows stay as people know them.
pub fn escaped_path(path: &Path) -> String {
    let text = escaped(path.as_os_str());
    if !cfg!(windows) {
        return text;
    }
    text.replace(r"\\", r"\")
        .replace(r"\\?\UNC\", r"\\")
        .replace(r"\\?\", "")
}

/// Reduces the file name of an upload to its last component: `../../etc/passwd` becomes `passwd`. If it is empty or
/// has only dots, it becomes `unnamed`.
pub fn uploaded(name: &str) -> String {
    let last = name.rsplit(['/', '\\']).next().unwrap_or_default();
    if last.trim_matches(['.', ' ']).is_empty() {
        return "unnamed".to_owned();
    }
    escaped(OsStr::new(last))
}

/// The folders before the file name of an upload, for display: `trip` for `../trip/a.jpg`.
pub fn uploaded_folder(name: &str) -> String {
    let mut parts: Vec<_> = name.split(['/', '\\']).collect();
    parts.pop();
    let parts = parts.into_iter();
    let named = parts.filter(|part| !part.trim_matches(['.', ' ']).is_empty());
    let named: Vec<_> = named.map(|part| escaped(OsStr::new(part))).collect();
    named.join("/")
}

fn push_byte(out: &mut String, byte: u8) {
    use std::fmt::Write;
    // Writing to a String cannot fail.
    let _ = write!(out, "\\x{byte:02X}");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[cfg(unix)]
    #[test]
    fn names_print_without_loss() {
        use std::os::unix::ffi::OsStrExt;
        fn check(name: &[u8], expect: &str) {
            assert_eq!(escaped(OsStr::from_bytes(name)), expect);
        }
        check(b"IMG_0001.JPG", "IMG_0001.JPG");
        check("Sommer äöü 🌞.jpg".as_bytes(), "Sommer äöü 🌞.jpg");
        check(b"caf\xe9.jpg", "caf\\xE9.jpg");
        check(b"caf\\xE9.jpg", "caf\\\\xE9.jpg");
        check(b"a\nb.jpg", "a\\x0Ab.jpg");
        check("nel\u{85}.jpg".as_bytes(), "nel\\xC2\\x85.jpg");
        check(b"..hidden", "..hidden");
    }

    #[test]
    fn upload_folder_names_are_sanitised() {
        fn check(name: &str, expect: &str) {
            assert_eq!(uploaded_folder(name), expect);
        }
        check("a.jpg", "");
        check("trip/2019/a.jpg", "trip/2019");
        check("../../etc/./passwd", "etc");
        check("C:\\Photos\\a.jpg", "C:/Photos");
        check("/a\nb/c.jpg", "a\\x0Ab");
    }

    #[test]
    fn uploads_keep_only_the_last_component() {
        fn check(name: &str, expect: &str) {
            assert_eq!(uploaded(name), expect);
        }
        check("IMG_1.JPG", "IMG_1.JPG");
        check("../../etc/passwd", "passwd");
        check("..\\..\\boot.ini", "boot.ini");
        check("..", "unnamed");
        check("a/", "unnamed");
        check("", "unnamed");
        check("nul\0.jpg", "nul\\x00.jpg");
    }
}
