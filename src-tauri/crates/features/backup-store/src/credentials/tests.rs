//! Which settings result from which variables and files.

use std::fs;

use object_store::aws::{AmazonS3Builder, AmazonS3ConfigKey as S3};
use object_store::azure::{AzureConfigKey as Azure, MicrosoftAzureBuilder};

use super::{SetupError, Variables, aws, azure};

const CONFIG: &str = "
[default]
region = us-west-2
[profile  family] ; ours
# region = us-east-2
region=eu-central-003
services = b2
s3 =
  region = nested
[services b2]
s3 =
  endpoint_url = https://b2.example
[profile work]
sso_session = office
";

const CREDENTIALS: &str = "
[default]
aws_access_key_id = usual
aws_secret_access_key = hunter2
[family]
AWS_ACCESS_KEY_ID = family
aws_secret_access_key = hunter2==
";

/// Variables from `NAME=value NAME=value`.
fn variables(text: &str) -> Variables {
    let pairs = text.split(' ').filter_map(|pair| pair.split_once('='));
    Variables::new(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())))
}

/// The values, with `-` for those that are not set; or the error.
fn shown<const N: usize>(got: Result<[Option<String>; N], SetupError>) -> String {
    match got {
        Ok(values) => values.map(|one| one.unwrap_or("-".to_owned())).join(" "),
        Err(SetupError::NoCredentials(_)) => "no credentials".to_owned(),
        Err(SetupError::Wrong(reason)) => reason,
    }
}

#[test]
fn profiles_are_read_as_the_aws_cli_reads_them() {
    let home = tempfile::tempdir().unwrap();
    fs::create_dir(home.path().join(".aws")).unwrap();
    fs::write(home.path().join(".aws/config"), CONFIG).unwrap();
    fs::write(home.path().join(".aws/credentials"), CREDENTIALS).unwrap();
    #[rustfmt::skip]
    let cases = [
        ("", "usual hunter2 us-west-2 -"),
        ("AWS_PROFILE=", "usual hunter2 us-west-2 -"),
        ("AWS_PROFILE=family", "family hunter2== eu-central-003 https://b2.example"),
        ("AWS_PROFILE=family AWS_DEFAULT_REGION=r AWS_ENDPOINT_URL=https://e", "family hunter2== r https://e"),
        ("AWS_PROFILE=family AWS_ACCESS_KEY_ID=k AWS_SECRET_ACCESS_KEY=s", "k s eu-central-003 https://b2.example"),
        ("AWS_ACCESS_KEY_ID=k AWS_SECRET_ACCESS_KEY=s", "k s - -"),
        ("AWS_PROFILE=gone AWS_ACCESS_KEY_ID=k AWS_SECRET_ACCESS_KEY=s", "k s - -"),
        ("AWS_PROFILE=gone", "AWS_PROFILE names the profile “gone”, which is neither in"),
        ("AWS_PROFILE=work", "the profile “work” uses SSO"),
        ("AWS_SHARED_CREDENTIALS_FILE=~/none", "no credentials"),
        ("AWS_SHARED_CREDENTIALS_FILE=~/none AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=/x", "no credentials"),
        ("AWS_SHARED_CREDENTIALS_FILE=~/none AWS_ROLE_ARN=r", "no credentials"),
        ("AWS_SHARED_CREDENTIALS_FILE=~/none KINFOLIO_CLOUD_METADATA=0", "no credentials"),
        ("AWS_SHARED_CREDENTIALS_FILE=~/none KINFOLIO_CLOUD_METADATA=1", "- - us-west-2 -"),
        ("AWS_ENDPOINT_URL_S3=http://e", "its endpoint uses plain http"),
    ];
    for (given, expect) in cases {
        let mut variables = variables(given);
        let home = home.path().display().to_string();
        variables.0.insert("HOME".to_owned(), home);
        let keys = [
            S3::AccessKeyId,
            S3::SecretAccessKey,
            S3::Region,
            S3::Endpoint,
        ];
        let got = aws(AmazonS3Builder::new(), &variables);
        let got = shown(got.map(|got| keys.map(|key| got.get_config_value(&key))));
        assert!(got.starts_with(expect), "{given}: {got}");
    }
}

#[test]
fn profiles_keep_their_secrets_whatever_an_editor_has_done() {
    let home = tempfile::tempdir().unwrap();
    let file = home.path().join("config");
    let read = |text: &str| {
        fs::write(&file, text).unwrap();
        let mut variables = variables("AWS_PROFILE=Family");
        variables
            .0
            .insert("AWS_CONFIG_FILE".to_owned(), file.display().to_string());
        let keys = [
            S3::AccessKeyId,
            S3::SecretAccessKey,
            S3::Region,
            S3::Endpoint,
        ];
        let got = aws(AmazonS3Builder::new(), &variables);
        shown(got.map(|got| keys.map(|key| got.get_config_value(&key))))
    };
    let lines = [
        "\u{feff}[profile \"Family\"] # ours",
        "s3 =",
        "\t; endpoint_url = https://old.example",
        "\tendpoint_url = https://b2.example:443/#a",
        "\tregion = nested",
        "",
        "aws_access_key_id = k",
        "  region = r",
        r#"aws_secret_access_key = "a=b #c ;d\n:e\"#,
        "[profile family]",
        "region = other",
    ];
    for line_break in ["\n", "\r\n"] {
        let expect = r#"k "a=b #c ;d\n:e\ r https://b2.example:443/#a"#;
        assert_eq!(read(&lines.join(line_break)), expect);
    }
    let broken = read("[profile Family]\n[hunter2");
    assert!(
        broken.contains("cannot be read (line 2") && !broken.contains("hunter2"),
        "{broken}"
    );
}

#[test]
fn azure_cli_variables_work_and_do_not_override_a_complete_setup() {
    #[rustfmt::skip]
    let cases = [
        ("AZURE_STORAGE_ACCOUNT=a AZURE_STORAGE_KEY=k", "a k - -"),
        ("AZURE_STORAGE_ACCOUNT=a AZURE_STORAGE_SAS_TOKEN=s AZURE_STORAGE_SERVICE_ENDPOINT=https://e", "a - s https://e"),
        ("AZURE_STORAGE_ACCOUNT=a AZURE_STORAGE_KEY=k AZURE_STORAGE_AUTH_MODE=login", "a - - -"),
        ("AZURE_STORAGE_CONNECTION_STRING=AccountName=a;AccountKey=k==;EndpointSuffix=x.example", "a k== - https://a.blob.x.example"),
        ("AZURE_STORAGE_CONNECTION_STRING=BlobEndpoint=https://a.example/;SharedAccessSignature=sv=1&sig=2", "a - sv=1&sig=2 https://a.example/"),
        ("AZURE_STORAGE_CONNECTION_STRING=AccountKey=hunter2", "AZURE_STORAGE_CONNECTION_STRING names no account"),
        ("AZURE_STORAGE_ACCOUNT_NAME=a AZURE_STORAGE_SAS_TOKEN=s AZURE_STORAGE_CONNECTION_STRING=AccountName=b;AccountKey=k", "a - s -"),
        ("AZURE_STORAGE_KEY=k", "AZURE_STORAGE_ACCOUNT is not set"),
        ("AZURE_STORAGE_ACCOUNT=a", "no credentials"),
        ("AZURE_STORAGE_ACCOUNT=a AZURE_CLIENT_ID=c AZURE_TENANT_ID=t IDENTITY_ENDPOINT=e", "no credentials"),
        ("AZURE_STORAGE_ACCOUNT=a KINFOLIO_CLOUD_METADATA=1", "a - - -"),
    ];
    for (given, expect) in cases {
        let keys = [
            Azure::AccountName,
            Azure::AccessKey,
            Azure::SasKey,
            Azure::Endpoint,
        ];
        let got = azure(MicrosoftAzureBuilder::new(), &variables(given));
        let got = shown(got.map(|got| keys.map(|key| got.get_config_value(&key))));
        assert_eq!(got, expect, "{given}");
    }
}
