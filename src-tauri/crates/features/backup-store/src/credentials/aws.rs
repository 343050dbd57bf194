//! Reads the settings for S3 from the `AWS_*` variables and from the profiles of the AWS CLI.
//!
//! A profile gives the key, the region and the endpoint, from `~/.aws/credentials` and `~/.aws/config`. The profile
//! `default` is used if the variables have no key and `AWS_PROFILE` is not set.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::{fs, io};

use configparser::ini::Ini;
use object_store::ClientConfigKey;
use object_store::aws::{AmazonS3Builder, AmazonS3ConfigKey as Key};

use super::{SetupError, Variables, check_tls, is_on};

/// The advice in the error about missing credentials.
const CREDENTIALS_HELP: &str = "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE. On a machine in AWS, \
    KINFOLIO_CLOUD_METADATA=1 lets Kinfolio ask the metadata address for them";

/// The settings of one section of a file. Nested ones have names such as `s3.endpoint_url`.
type Section = BTreeMap<String, String>;

/// The sections of a file by their headings, such as `profile family`.
type Sections = BTreeMap<String, Section>;

/// Adds the settings to `builder`, and checks that they include credentials. As in the AWS CLI, variables override the
/// profile.
pub(crate) fn settings(
    mut builder: AmazonS3Builder,
    variables: &Variables,
) -> Result<AmazonS3Builder, SetupError> {
    for (key, value) in variables.config_entries("AWS_") {
        builder = builder.with_config(key, value);
    }
    let chosen = variables.get("AWS_PROFILE");
    let has_key_in_variables = has_credentials(&builder);
    // A key in the variables may be for another provider than the default profile, so that profile's region and
    // endpoint must not be mixed in.
    if chosen.is_some() || !has_key_in_variables {
        let name = chosen.unwrap_or("default");
        match profile(variables, name) {
            Ok(Some(profile)) => builder = with_profile(builder, name, &profile)?,
            Ok(None) if chosen.is_some() && !has_key_in_variables => {
                return Err(SetupError::Wrong(format!(
                    "AWS_PROFILE names the profile “{name}”, which is neither in {} nor in {}",
                    file(variables, "credentials").unwrap_or_default().display(),
                    file(variables, "config").unwrap_or_default().display(),
                )));
            }
            Err(error) if chosen.is_some() && !has_key_in_variables => return Err(error),
            // A missing or unreadable profile is an error only if it was named and is the only source of a key.
            Ok(None) | Err(_) => {}
        }
    }
    let get = |key| builder.get_config_value(&key);
    let endpoint = get(Key::S3Endpoint).or_else(|| get(Key::Endpoint));
    let allowed = get(Key::Client(ClientConfigKey::AllowHttp));
    check_tls(endpoint.as_deref(), allowed.as_deref(), "AWS")?;
    if has_credentials(&builder) || variables.allow_metadata() {
        Ok(builder)
    } else {
        Err(SetupError::NoCredentials(CREDENTIALS_HELP))
    }
}

/// Whether `object_store` would work without asking a metadata address.
fn has_credentials(builder: &AmazonS3Builder) -> bool {
    let has = |key| builder.get_config_value(&key).is_some();
    has(Key::AccessKeyId)
        || has(Key::SecretAccessKey)
        || has(Key::WebIdentityTokenFile) && has(Key::RoleArn)
        || is_on(builder.get_config_value(&Key::SkipSignature).as_deref())
}

/// Takes from `profile` the settings that the variables have not set. Fails if the profile's way of signing in needs
/// the AWS CLI.
fn with_profile(
    mut builder: AmazonS3Builder,
    name: &str,
    profile: &Section,
) -> Result<AmazonS3Builder, SetupError> {
    // The first entry for a key wins, so the endpoint for S3 comes before the general endpoint.
    let mut wanted = vec![
        (Key::Region, "region"),
        (Key::Endpoint, "s3.endpoint_url"),
        (Key::Endpoint, "endpoint_url"),
    ];
    if !has_credentials(&builder) {
        let has = |setting| profile.contains_key(setting);
        let needs_cli = if has("role_arn") {
            !has("web_identity_token_file")
        } else {
            let others = ["sso_session", "sso_start_url", "credential_process"];
            !has("aws_access_key_id") && others.into_iter().any(has)
        };
        if needs_cli {
            return Err(SetupError::Wrong(format!(
                "the profile “{name}” uses SSO, a role or a program, but Kinfolio needs a profile with an access key"
            )));
        }
        wanted.extend([
            (Key::AccessKeyId, "aws_access_key_id"),
            (Key::SecretAccessKey, "aws_secret_access_key"),
            (Key::Token, "aws_session_token"),
            (Key::RoleArn, "role_arn"),
            (Key::WebIdentityTokenFile, "web_identity_token_file"),
        ]);
    }
    for (key, setting) in wanted {
        if let (None, Some(value)) = (builder.get_config_value(&key), profile.get(setting)) {
            builder = builder.with_config(key, value);
        }
    }
    Ok(builder)
}

/// Merges the sections of a profile from the files `config` and `credentials`. `None` if neither has the profile.
fn profile(variables: &Variables, name: &str) -> Result<Option<Section>, SetupError> {
    let mut config = read(variables, "config")?;
    let mut credentials = read(variables, "credentials")?;
    let found = [
        config.remove("default").filter(|_| name == "default"),
        config.remove(&heading(&format!("profile {name}"))),
        credentials.remove(&heading(name)),
    ];
    let profile = found.into_iter().flatten().reduce(|mut all, more| {
        all.extend(more);
        all
    });
    Ok(profile.map(|mut profile| {
        // A profile can name a `[services …]` section, which holds its endpoints.
        let services = profile.get("services");
        let services =
            services.and_then(|name| config.remove(&heading(&format!("services {name}"))));
        profile.extend(services.unwrap_or_default());
        profile
    }))
}

/// The path of the AWS CLI's file `config` or `credentials`.
fn file(variables: &Variables, name: &str) -> Option<PathBuf> {
    let home = variables.get("HOME").or(variables.get("USERPROFILE"));
    let home = home.map(PathBuf::from);
    let chosen = variables.get(match name {
        "config" => "AWS_CONFIG_FILE",
        _ => "AWS_SHARED_CREDENTIALS_FILE",
    });
    match chosen.map(|path| (path, path.strip_prefix("~/"))) {
        Some((_, Some(in_home))) => Some(home?.join(in_home)),
        Some((path, None)) => Some(path.into()),
        None => Some(home?.join(".aws").join(name)),
    }
}

/// Reads the file `config` or `credentials`. A missing file counts as empty.
fn read(variables: &Variables, name: &str) -> Result<Sections, SetupError> {
    let Some(path) = file(variables, name) else {
        return Ok(Sections::new());
    };
    match fs::read_to_string(&path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Sections::new()),
        read => read.and_then(|text| sections(&text)).map_err(|error| {
            SetupError::Wrong(format!("{} cannot be read ({error})", path.display()))
        }),
    }
}

/// An error names the line and not its text, which could be a secret.
fn sections(text: &str) -> io::Result<Sections> {
    let parse = |text: &str| {
        let mut ini = Ini::new_cs();
        ini.set_default_section("");
        ini.set_multiline(true);
        // A secret can contain `#` and `;`.
        ini.set_inline_comment_symbols(Some(&[]));
        ini.read(text.to_owned()).map_err(io::Error::other)
    };
    let mut sections = Sections::new();
    // Sorted, so that two spellings of one heading are always merged in the same order.
    for (title, settings) in BTreeMap::from_iter(parse(text.trim_start_matches('\u{feff}'))?) {
        let section = sections.entry(heading(&title)).or_default();
        for (name, lines) in BTreeMap::from_iter(settings) {
            let lines = lines.unwrap_or_default();
            let (value, indented) = lines.split_once('\n').unwrap_or((&lines, ""));
            // On Windows, the parser joins lines with `\r\n`.
            let value = value.trim_end();
            // Indented lines belong to a setting without a value, such as `s3 =`. Elsewhere they are ordinary settings.
            let parent = if value.is_empty() {
                format!("{name}.")
            } else {
                String::new()
            };
            let indented = parse(indented)?.into_values().flatten();
            let indented =
                indented.filter_map(|(name, value)| Some((format!("{parent}{name}"), value?)));
            for (name, value) in indented.chain([(name, value.to_owned())]) {
                if !value.is_empty() {
                    section.insert(name.to_ascii_lowercase(), value);
                }
            }
        }
    }
    Ok(sections)
}

/// One spelling for `profile  "family"` and `profile family`.
fn heading(text: &str) -> String {
    let words = text.split_whitespace().map(|word| word.trim_matches('"'));
    Vec::from_iter(words).join(" ")
}
