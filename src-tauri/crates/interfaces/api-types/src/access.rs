//! Tokens, sessions, the password and webhooks.

use std::fmt;
use std::str::FromStr;

use kinfolio_library::access::Scope;
use kinfolio_library::access::tokens::Listed;
use serde::{Deserialize, Serialize};

use super::{State, moment};

/// What a token allows. From `metrics` on, each scope includes the ones before it, and `add` includes `phone`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum ScopeBody {
    /// Uploading, and asking about uploads. Shows no photos.
    Phone,
    /// Reading metrics. Shows no photos.
    Metrics,
    /// Seeing and searching photos.
    Read,
    /// Adding photos.
    Add,
    /// The phone of a family member: as `edit`, but only while phones are allowed, and never with hidden photos.
    Family,
    /// Changing photos, tags and albums, and moving photos to the trash.
    Edit,
    /// Devices, settings, tokens, and deleting photos for good.
    Admin,
}

const SCOPES: [(ScopeBody, Scope, &str); 7] = [
    (ScopeBody::Phone, Scope::Phone, "phone"),
    (ScopeBody::Metrics, Scope::Metrics, "metrics"),
    (ScopeBody::Read, Scope::Read, "read"),
    (ScopeBody::Add, Scope::Add, "add"),
    (ScopeBody::Family, Scope::Family, "family"),
    (ScopeBody::Edit, Scope::Edit, "edit"),
    (ScopeBody::Admin, Scope::Admin, "admin"),
];

impl From<Scope> for ScopeBody {
    fn from(scope: Scope) -> Self {
        SCOPES[scope as usize].0
    }
}

impl From<ScopeBody> for Scope {
    fn from(scope: ScopeBody) -> Self {
        SCOPES[scope as usize].1
    }
}

impl fmt::Display for ScopeBody {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(SCOPES[*self as usize].2)
    }
}

/// The text is not a scope.
#[derive(Debug, thiserror::Error)]
#[error("write metrics, read, add, edit or admin")]
pub struct ParseScopeError;

impl FromStr for ScopeBody {
    type Err = ParseScopeError;

    fn from_str(text: &str) -> Result<Self, ParseScopeError> {
        let found = SCOPES.iter().find(|(.., name)| *name == text);
        found.map(|(scope, ..)| *scope).ok_or(ParseScopeError)
    }
}

/// A named token, without its secret.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TokenBody {
    /// Its name.
    pub name: String,
    /// What it allows.
    pub scope: ScopeBody,
    /// When it was created.
    pub created_at: String,
    /// When it expires; `null`: never.
    pub expires_at: Option<String>,
    /// Whether that time has passed.
    pub expired: bool,
    /// When it was last used on this device, to the minute; `null`: never.
    pub last_used_at: Option<String>,
    /// While it is pending, only this device accepts it.
    pub state: State,
}

impl From<Listed> for TokenBody {
    fn from(
        Listed {
            token,
            state,
            used_ms,
            ..
        }: Listed,
    ) -> Self {
        Self {
            expired: token.is_expired(kinfolio_environment::now_ms()),
            name: token.name,
            scope: token.scope.into(),
            created_at: moment(token.created_ms),
            expires_at: token.expires_ms.map(moment),
            last_used_at: used_ms.map(moment),
            state: state.into(),
        }
    }
}

/// The household's tokens.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Tokens {
    /// By name, including expired ones.
    pub tokens: Vec<TokenBody>,
}

/// A token to create.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewToken {
    /// What uses it, in up to 60 characters.
    pub name: String,
    /// What it allows.
    pub scope: ScopeBody,
    /// How long it works, such as `90d` or `12h`. The default is `90d`. With null, it never expires.
    #[serde(default = "default_lifetime")]
    pub expires: Option<String>,
}

/// How long a token works unless its creator says otherwise. A token in a forgotten script should not work for ever.
pub const TOKEN_LIFETIME: &str = "90d";

#[expect(
    clippy::unnecessary_wraps,
    reason = "serde needs the type of the field"
)]
fn default_lifetime() -> Option<String> {
    Some(TOKEN_LIFETIME.to_owned())
}

/// A new token.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TokenCreated {
    /// The secret. It is not shown again.
    pub token: String,
    /// Its details.
    #[serde(flatten)]
    pub details: TokenBody,
}

/// The new admin token of this device.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AdminToken {
    /// The secret. It is also in the file `api-token`.
    pub token: String,
}

/// One step of the check whether a client trusts the household's root certificate.
#[derive(Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct CertificateCheck {
    /// Whether to send the request again. If not, the client trusts the root, or this connection does not rely on it.
    pub repeat: bool,
}

/// A new password for the household.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewPassword {
    /// 8 to 200 characters.
    pub password: String,
}

/// The credentials for signing in. If a person typed one text, it can be given as both `token` and `password`.
#[derive(Deserialize, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct SessionBody {
    /// A named token, or the one in the library's file `api-token`.
    #[serde(default)]
    pub token: Option<String>,
    /// The household's password.
    #[serde(default)]
    pub password: Option<String>,
    /// A sign-in code.
    #[serde(default)]
    pub code: Option<String>,
}

/// Who is asking.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SessionState {
    /// What the caller may do.
    pub scope: ScopeBody,
    /// Whether the caller is a signed-in browser, which can sign out.
    pub signed_in: bool,
    /// Whether the household has a password.
    pub has_password: bool,
    /// Each request that the caller may send, such as `POST /api/v1/edits`. A few ask a browser for the token.
    pub may: Vec<String>,
}

/// What a sign-in code is for.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewSignInCode {
    /// The address at which the other browser reaches this device, such as `https://192.168.1.5:8787`. By default, the
    /// one of this request.
    #[serde(default)]
    pub address: Option<String>,
}

/// A code that signs in one browser.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SignInCode {
    /// The code.
    pub code: String,
    /// A browser that opens this address is signed in.
    pub url: String,
    /// The address as a QR code in SVG.
    pub qr: String,
    /// Whether the address is one like 127.0.0.1, which no other device can open. Do not show `qr` then.
    #[serde(default)]
    pub only_this_machine: bool,
    /// When the code stops working.
    pub expires_at: String,
}

/// A webhook to create.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewWebhook {
    /// Its name: up to 60 letters, digits, `-` and `_`.
    pub name: String,
    /// The address that gets a `POST` when photos change.
    pub url: String,
}

/// A webhook, without its secret.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct WebhookBody {
    /// Its name.
    pub name: String,
    /// The scheme, host and port of its address. The rest can be a secret.
    pub origin: String,
    /// The id of the device that calls it.
    pub device: String,
    /// The height up to which changes were delivered; `null` on other devices.
    pub height: Option<u64>,
    /// Why the last call failed; `null` if it worked.
    pub trouble: Option<String>,
}

/// The household's webhooks.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Webhooks {
    /// By name.
    pub webhooks: Vec<WebhookBody>,
}

/// A new webhook.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct WebhookCreated {
    /// The key of its signatures, in the form of Standard Webhooks. It is not shown again.
    pub secret: String,
    /// Its details.
    #[serde(flatten)]
    pub details: WebhookBody,
}
