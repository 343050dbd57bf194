//! Reads the settings for Azure Blob Storage from the `AZURE_*` variables. `object_store` and the Azure CLI have
//! different names for them, and both sets work.

use object_store::ClientConfigKey;
use object_store::azure::{AzureConfigKey as Key, MicrosoftAzureBuilder};
use url::Url;

use super::{SetupError, Variables, check_tls, is_on};

/// The advice in the error about missing credentials.
const CREDENTIALS_HELP: &str = "set AZURE_STORAGE_ACCOUNT with AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN, or \
    AZURE_STORAGE_CONNECTION_STRING. On a machine in Azure, KINFOLIO_CLOUD_METADATA=1 lets Kinfolio ask the \
    metadata address for them";

const ALLOW_HTTP: Key = Key::Client(ClientConfigKey::AllowHttp);

/// Adds the settings to `builder`, and checks that they include an account and credentials. If the variables of
/// `object_store` give both, those of the Azure CLI are ignored, because they may be set for another account.
pub(crate) fn settings(
    mut builder: MicrosoftAzureBuilder,
    variables: &Variables,
) -> Result<MicrosoftAzureBuilder, SetupError> {
    if let Some(endpoint) = variables.get("IDENTITY_ENDPOINT") {
        builder = builder.with_config(Key::MsiEndpoint, endpoint);
    }
    for (key, value) in variables.config_entries("AZURE_") {
        builder = builder.with_config(key, value);
    }
    let has_account = builder.get_config_value(&Key::AccountName).is_some();
    let has_own_credentials = has_credentials(&builder);
    if !(has_account && has_own_credentials) {
        for (key, value) in cli_settings(variables)? {
            // The CLI's variables only supply missing values, and never add a second kind of credential.
            let is_credential = matches!(key, Key::AccessKey | Key::SasKey | Key::UseAzureCli);
            let is_second_credential = has_own_credentials && is_credential;
            // A switch that was never set reads as "false".
            let is_unset = builder
                .get_config_value(&key)
                .is_none_or(|set| set == "false");
            if !is_second_credential && is_unset {
                builder = builder.with_config(key, value);
            }
        }
    }
    let get = |key| builder.get_config_value(&key);
    check_tls(
        get(Key::Endpoint).as_deref(),
        get(ALLOW_HTTP).as_deref(),
        "AZURE",
    )?;
    if !has_credentials(&builder) && !variables.allow_metadata() {
        return Err(SetupError::NoCredentials(CREDENTIALS_HELP));
    }
    if get(Key::AccountName).is_none() && !is_on(get(Key::UseEmulator).as_deref()) {
        let reason = "AZURE_STORAGE_ACCOUNT is not set".to_owned();
        return Err(SetupError::Wrong(reason));
    }
    Ok(builder)
}

/// Whether `object_store` would work without asking a metadata address, or the user has chosen a credential type such
/// as `managed_identity` explicitly.
fn has_credentials(builder: &MicrosoftAzureBuilder) -> bool {
    let get = |key| builder.get_config_value(&key);
    let has = |key| get(key).is_some();
    let switches = [Key::UseAzureCli, Key::UseEmulator, Key::SkipSignature];
    let fabric = [
        Key::FabricTokenServiceUrl,
        Key::FabricWorkloadHost,
        Key::FabricSessionToken,
        Key::FabricClusterIdentifier,
    ];
    let is_app = has(Key::ClientId) && has(Key::AuthorityId);
    [Key::AccessKey, Key::SasKey, Key::Token]
        .into_iter()
        .any(has)
        || is_app && (has(Key::ClientSecret) || has(Key::FederatedTokenFile))
        || fabric.into_iter().all(has)
        || switches.into_iter().any(|key| is_on(get(key).as_deref()))
        || get(Key::CredentialType).is_some_and(|kind| kind != "auto")
}

/// The settings in the Azure CLI's variables. As in the CLI, a connection string overrides the other variables.
fn cli_settings(variables: &Variables) -> Result<Vec<(Key, String)>, SetupError> {
    if let Some(text) = variables.get("AZURE_STORAGE_CONNECTION_STRING") {
        return parse_connection_string(text).ok_or_else(|| {
            SetupError::Wrong("AZURE_STORAGE_CONNECTION_STRING names no account".to_owned())
        });
    }
    let uses_login = variables.get("AZURE_STORAGE_AUTH_MODE") == Some("login");
    let key = variables.get("AZURE_STORAGE_KEY").filter(|_| !uses_login);
    let endpoint = variables.get("AZURE_STORAGE_SERVICE_ENDPOINT");
    Ok(with_values([
        (Key::AccountName, variables.get("AZURE_STORAGE_ACCOUNT")),
        (Key::AccessKey, key),
        (Key::Endpoint, endpoint),
        (Key::UseAzureCli, uses_login.then_some("true")),
    ]))
}

/// The settings in `AccountName=…;AccountKey=…`. `None` if it names no account.
fn parse_connection_string(text: &str) -> Option<Vec<(Key, String)>> {
    let get = |wanted: &str| {
        let mut pairs = text.split(';').filter_map(|pair| pair.split_once('='));
        let found = pairs.find(|(name, _)| name.trim().eq_ignore_ascii_case(wanted));
        found.map(|(_, value)| value.trim())
    };
    if is_on(get("UseDevelopmentStorage")) {
        return Some(with_values([(Key::UseEmulator, Some("true"))]));
    }
    let protocol = get("DefaultEndpointsProtocol").unwrap_or("https");
    let suffix = get("EndpointSuffix").unwrap_or("core.windows.net");
    let endpoint = match get("BlobEndpoint") {
        Some(endpoint) => endpoint.to_owned(),
        None => format!("{protocol}://{}.blob.{suffix}", get("AccountName")?),
    };
    let url = Url::parse(&endpoint).ok()?;
    // A string with a SAS token may have only an endpoint, whose host begins with the account's name.
    let account = get("AccountName").or_else(|| url.host_str()?.split('.').next())?;
    Some(with_values([
        (Key::AccountName, Some(account)),
        (Key::AccessKey, get("AccountKey")),
        (Key::SasKey, get("SharedAccessSignature")),
        (Key::Endpoint, Some(&endpoint)),
        (ALLOW_HTTP, (protocol == "http").then_some("true")),
    ]))
}

/// Keeps the settings that have a value.
fn with_values<const N: usize>(settings: [(Key, Option<&str>); N]) -> Vec<(Key, String)> {
    let settings = settings.into_iter();
    let present = settings.filter_map(|(key, value)| Some((key, value?.to_owned())));
    present.collect()
}
