//! Finds photos by file name.

use kinfolio_library::file_names::FileNameMatches;
use serde::{Deserialize, Serialize};

/// File names, as the user types them.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NamesBody {
    /// `Canon.jpg`, or a path: `holiday/Canon.jpg` must be in a folder `holiday`. At most 100,000.
    pub names: Vec<String>,
    /// A search that restricts the results.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub query: Option<String>,
}

/// The photos found by name.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct NamesFound {
    /// One result for each name, in the same order.
    pub names: Vec<NameFound>,
}

/// The photos found for one name.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct NameFound {
    /// Photos whose files had exactly this name when they were imported, including the trash.
    pub photos: Vec<NamedPhoto>,
    /// If there is no such photo: a name that differs only in case or accents.
    pub similar: Option<String>,
}

/// A photo found by its file name.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct NamedPhoto {
    /// Its id.
    pub id: String,
    /// Whether it is in the trash.
    pub trashed: bool,
    /// Whether it is hidden.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub hidden: bool,
}

impl From<FileNameMatches> for NameFound {
    fn from(called: FileNameMatches) -> Self {
        let photos = called.photos.into_iter();
        let photos = photos.map(|one| NamedPhoto {
            id: one.id.to_string(),
            trashed: one.trashed,
            hidden: one.hidden,
        });
        Self {
            photos: photos.collect(),
            similar: called.similar,
        }
    }
}
