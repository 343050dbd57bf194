//! The links, tokens and phones that wait for a person after a restore.

use kinfolio_library::restore::{Paused, PausedKind, Resumed};
use serde::{Deserialize, Serialize};

use super::access::ScopeBody;
use super::{bodies, moment};

/// What a restore has switched off.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PausedAccessList {
    /// The tokens and phones by name, and then the links by album. Expired ones are left out.
    pub paused: Vec<PausedBody>,
}

/// A link, token or phone that a restore has switched off.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PausedBody {
    /// Its id, hex.
    pub id: String,
    /// What it is.
    pub kind: PausedKindBody,
    /// The name of the token or phone, or of the link's album.
    pub name: String,
    /// What a token or phone may do. Null for a link.
    pub scope: Option<ScopeBody>,
    /// When it was created.
    pub created_at: String,
}

/// What can be switched off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum PausedKindBody {
    /// A link to an album.
    Link,
    /// A program's token.
    Token,
    /// A phone.
    Phone,
}

impl From<Paused> for PausedBody {
    fn from(paused: Paused) -> Self {
        let id = paused.id();
        match paused.kind {
            PausedKind::Token(token) => Self {
                id,
                kind: if token.scope.is_phone() {
                    PausedKindBody::Phone
                } else {
                    PausedKindBody::Token
                },
                name: token.name,
                scope: Some(token.scope.into()),
                created_at: moment(token.created_ms),
            },
            PausedKind::Link(album, link) => Self {
                id,
                kind: PausedKindBody::Link,
                name: album,
                scope: None,
                created_at: moment(link.created_ms),
            },
        }
    }
}

/// Which links, tokens and phones were switched on again.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AccessResumed {
    /// `false` if no restore had switched any off.
    pub resumed: bool,
    /// Those that work again.
    pub working: Vec<PausedBody>,
    /// Those that were revoked instead.
    pub revoked: Vec<PausedBody>,
}

impl From<Resumed> for AccessResumed {
    fn from(resumed: Resumed) -> Self {
        Self {
            resumed: resumed.was_paused,
            working: bodies(resumed.working),
            revoked: bodies(resumed.revoked),
        }
    }
}
