//! File names and paths that travel between systems.

use super::System;

/// Cygwin and WSL also move the characters that Windows forbids by this much, into a private area of Unicode.
const PRIVATE_OFFSET: u32 = 0xF000;

/// Whether Windows takes this file name for a device.
pub fn is_reserved_name(name: &str) -> bool {
    let stem = name
        .split('.')
        .next()
        .unwrap_or(name)
        .trim_end_matches(' ')
        .to_ascii_uppercase();
    let port = stem.strip_prefix("COM").or(stem.strip_prefix("LPT"));
    matches!(&*stem, "CON" | "PRN" | "AUX" | "NUL" | "CONIN$" | "CONOUT$")
        || port
            .and_then(|port| port.parse().ok())
            .is_some_and(|digit: char| "0123456789¹²³".contains(digit))
}

impl System {
    /// The name under which a file from elsewhere can be stored. On Windows, `c:a.jpg` would otherwise be on another
    /// drive, and `12:30.jpg` an invisible part of the file `12`.
    pub fn stored_name(self, name: &str) -> String {
        if self != Self::Windows {
            return name.to_owned();
        }
        let stored = |(at, character): (usize, char)| {
            let is_forbidden = character < ' '
                || r#"\:*?"<>|"#.contains(character)
                || at + 1 == name.len() && matches!(character, '.' | ' ')
                || at == 0 && is_reserved_name(name);
            char::from_u32(u32::from(character) + PRIVATE_OFFSET)
                .filter(|_| is_forbidden)
                .unwrap_or(character)
        };
        name.char_indices().map(stored).collect()
    }

    /// The reverse of [`System::stored_name`].
    pub fn given_name(self, stored: &str) -> String {
        let given = |character: char| {
            let moved = u32::from(character)
                .checked_sub(PRIVATE_OFFSET)
                .and_then(char::from_u32);
            moved
                .filter(|moved| self == Self::Windows && moved.is_ascii() && *moved != '/')
                .unwrap_or(character)
        };
        stored.chars().map(given).collect()
    }

    /// A path in the form that follows `file://`: `E:\a` is `/E:/a`, and `\\nas\a` is `/UNC/nas/a`. To other systems
    /// and to versions before bbfd3aa, these are folders that are not connected.
    pub fn portable_path(self, path: &str) -> String {
        if self != Self::Windows {
            return path.to_owned();
        }
        let path = path.trim_start_matches(r"\\?\").replace('\\', "/");
        match path.strip_prefix("//") {
            Some(share) => format!("/UNC/{share}"),
            None => format!("/{}", path.trim_start_matches('/')),
        }
    }

    /// The reverse of [`System::portable_path`]. `None` for the path of another system.
    pub fn native_path(self, portable: &str) -> Option<String> {
        let of_windows = match portable.as_bytes() {
            [b'/', letter, b':', b'/', ..] if letter.is_ascii_alphabetic() => {
                Some(portable[1..].to_owned())
            }
            _ => portable
                .strip_prefix("/UNC/")
                .map(|share| format!("//{share}")),
        };
        match self {
            Self::Windows => of_windows.map(|path| path.replace('/', "\\")),
            Self::Linux | Self::MacOs => of_windows.is_none().then(|| portable.to_owned()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_that_windows_forbids_are_stored_as_files_and_come_back() {
        let folder = tempfile::tempdir().unwrap();
        let names = [
            "c:a.jpg",
            "12:30.jpg",
            "Con",
            "nul .tar.gz",
            "COM¹.jpg",
            "a.",
            "a ",
            ".. ",
            "?*\"<>|\\\n",
        ];
        for name in names {
            let stored = System::Windows.stored_name(name);
            assert_ne!(stored, name);
            assert_eq!(System::Windows.given_name(&stored), name);
            assert_eq!(System::Linux.stored_name(name), name);
            assert_eq!(System::MacOs.given_name(&stored), stored);
            std::fs::write(folder.path().join(stored), "").unwrap();
        }
        assert_eq!(folder.path().read_dir().unwrap().count(), names.len());
        for name in ["Concert.jpg", "COM10", "Zoë 1.jpg", ".picasa.ini", ""] {
            assert_eq!(System::Windows.stored_name(name), name);
        }
    }

    #[test]
    fn a_portable_path_is_a_folder_only_on_its_own_kind_of_system() {
        for (native, portable) in [
            (r"E:\My Backup", "/E:/My Backup"),
            (r"E:\", "/E:/"),
            (r"\\nas\a", "/UNC/nas/a"),
        ] {
            assert_eq!(System::Windows.portable_path(native), portable);
            assert_eq!(
                System::ALL.map(|system| system.native_path(portable)),
                [None, None, Some(native.into())]
            );
        }
        assert_eq!(
            System::Windows.portable_path(r"\\?\UNC\nas\a"),
            "/UNC/nas/a"
        );
        assert_eq!(
            System::ALL.map(|system| system.portable_path("/mnt/a")),
            ["/mnt/a"; 3]
        );
        assert_eq!(
            System::ALL.map(|system| system.native_path("/mnt/a").is_some()),
            [true, true, false]
        );
    }
}
