//! `library.toml`: this device's own settings, which can be edited by hand. Settings that the
//! household shares are in the ledger, never here.

mod mistakes;

use std::net::SocketAddr;
use std::path::Path;

use kinfolio_node::DeviceId;
use serde::Deserialize;

use crate::error::{IoContext, LibraryError, Result};

/// The settings of one device.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct DeviceSettings {
    /// The household's name when the library was created. The ledger has the current one.
    pub household: String,
    /// This device's name when the library was created. The ledger has the current one.
    pub device: String,
    /// This device's limits.
    pub limits: Limits,
    /// Addresses of devices that cannot be found automatically.
    pub peers: Vec<PeerAddress>,
    /// Settings in the file that this version does not know, such as `limits.import_thread`. They
    /// are kept, because a newer version may have written them.
    #[serde(skip)]
    pub unknown: Vec<String>,
}

/// The addresses of one of the household's devices.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct PeerAddress {
    /// The device's id.
    pub device: DeviceId,
    /// Its addresses, such as `192.168.1.7:8788`, tried in this order.
    pub addresses: Vec<SocketAddr>,
}

/// Limits on memory and CPU use.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Limits {
    /// Threads that decode images during an import. 0 means one per core.
    pub import_threads: usize,
    /// Largest file that `POST /files` accepts, in bytes.
    pub upload_bytes_max: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            import_threads: 0,
            upload_bytes_max: kinfolio_common::limits::UPLOAD_BYTES_MAX,
        }
    }
}

impl DeviceSettings {
    /// Reads the settings at `path`.
    pub(crate) fn read(path: &Path) -> Result<Self> {
        let bytes = std::fs::read(path).doing("read", path)?;
        let text = str::from_utf8(&bytes)
            .map_err(|_| serde::de::Error::custom("repair it, and save it as UTF-8"));
        let settings = text
            .and_then(Self::parse)
            .map_err(|source| LibraryError::BadSettings {
                path: path.to_path_buf(),
                source: Box::new(source),
            })?;
        for name in &settings.unknown {
            tracing::warn!(path = %path.display(), name, "this version does not know a setting; it has no effect");
        }
        Ok(settings)
    }

    /// The configured device addresses, in the node's format.
    pub fn peers(&self) -> impl Iterator<Item = (DeviceId, Vec<SocketAddr>)> + '_ {
        let peers = self.peers.iter();
        peers.map(|peer| (peer.device, peer.addresses.clone()))
    }

    fn parse(text: &str) -> Result<Self, toml_edit::de::Error> {
        let mut unknown = Vec::new();
        let settings: Self = toml_edit::de::Deserializer::parse(text)
            .and_then(|file| {
                serde_ignored::deserialize(file, |path| unknown.push(path.to_string()))
            })
            .map_err(|error| mistakes::explain(text, &error))?;
        Ok(Self {
            unknown,
            ..settings
        })
    }

    /// The initial settings file of a new library, with comments.
    pub fn template(household: &str, device: &str) -> String {
        let defaults = Limits::default();
        let quoted = |text: &str| toml_edit::Value::from(text).to_string();
        format!(
            "# Kinfolio: settings of this device. You can edit this file. Changes apply at the next start.\n\
             # Settings that the household shares are in the ledger, not here.\n\
             \n\
             # The names when this library was created. The ledger holds the current names.\n\
             household = {}\n\
             device = {}\n\
             \n\
             [limits]\n\
             # Threads that decode images during an import. 0 means one per core.\n\
             import_threads = {}\n\
             # Largest file that the HTTP API accepts, in bytes.\n\
             upload_bytes_max = {}\n\
             \n\
             # Addresses of other devices, if they are not found automatically:\n\
             # [[peers]]\n\
             # device = \"the other device's id\"\n\
             # addresses = [\"192.168.1.7:8788\"]\n",
            quoted(household),
            quoted(device),
            defaults.import_threads,
            defaults.upload_bytes_max,
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_template_round_trips_with_any_characters_in_names() {
        for (household, device) in [("Miller", "Study PC"), ("a\"b\\c\n'", "ü = [x]"), ("", "")] {
            let settings =
                DeviceSettings::parse(&DeviceSettings::template(household, device)).unwrap();
            assert_eq!(settings.household, household);
            assert_eq!(settings.device, device);
            assert_eq!(settings.limits, Limits::default());
        }
    }

    #[test]
    fn an_unknown_setting_is_reported_and_the_others_still_apply() {
        let text = "theme = \"dark\"\n[limits]\nimport_thread = 3\nupload_bytes_max = 7\n";
        let settings = DeviceSettings::parse(text).unwrap();
        assert_eq!(settings.unknown, ["theme", "limits.import_thread"]);
        assert_eq!(settings.limits.upload_bytes_max, 7);
        let error = DeviceSettings::parse("[limits]\nimport_threads = \"many\"\n");
        assert!(error.unwrap_err().to_string().contains("import_threads"));
    }
}
