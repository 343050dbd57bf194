//! HTTPS on the port of plain HTTP, as curl sees it.

use std::fs;
use std::path::Path;
use std::process::Command;

use harness::library::{Household, ran};
use harness::network::{Switch, address};

use super::add_token;

/// Prints the answer with its headers, and trusts only this certificate.
pub fn curl(trusted: &Path) -> Command {
    let mut curl = Command::new("curl");
    curl.args([
        "--silent",
        "--show-error",
        "--include",
        "--noproxy",
        "*",
        "--capath",
        "/nonexistent",
        "--cacert",
    ]);
    curl.arg(trusted);
    curl
}

/// The files `NAME.crt` and `NAME.key` beside a library, valid for so many days from now.
pub fn certificate(home: &Household, name: &str, days: i32) -> [String; 2] {
    let [certificate, key] =
        ["crt", "key"].map(|end| home.folder(&format!("{name}.{end}")).display().to_string());
    let mut openssl = Command::new("faketime");
    openssl.args([
        "-f",
        &format!("{:+}d", days - 90),
        "openssl",
        "req",
        "-x509",
        "-days",
        "90",
        "-nodes",
    ]);
    openssl.args([
        "-newkey",
        "ec",
        "-pkeyopt",
        "ec_paramgen_curve:P-256",
        "-subj",
        &format!("/CN={name}"),
    ]);
    openssl.args([
        "-addext",
        "subjectAltName=IP:127.0.0.1",
        "-out",
        &certificate,
        "-keyout",
        &key,
    ]);
    ran(&mut openssl).succeeded();
    [certificate, key]
}

#[test]
fn system_beyond_loopback_only_the_admin_token_works_without_tls() {
    let Some(switch) = Switch::with(2) else {
        return;
    };
    let home = Household::found();
    let token = add_token(&home, "Script", "admin");
    let api = format!("{}:8787", address(0));
    let node = home.serve_api_on(&switch, 0, &api);
    let root = home.folder("root.crt");
    fs::write(&root, home.at_socket().get("/kinfolio-ca.crt").is(200).body).unwrap();
    let ask = |token: &str, url: &str, more: &[&str]| {
        let mut curl = curl(&root);
        curl.args(["--oauth2-bearer", token, url]).args(more);
        let answer = ran(&mut switch.on(1, &curl));
        answer.stdout + &answer.stderr
    };
    let check =
        |answer: String, expect: &str| assert!(answer.contains(expect), "{expect}: {answer}");
    let [plain, tls] = ["http", "https"].map(|scheme| format!("{scheme}://{api}/api/v1"));
    check(
        ask(node.token(), &format!("{plain}/timeline"), &[]),
        "tls_required",
    );
    check(ask(&token, &format!("{tls}/timeline"), &[]), "200 OK");
    let forged = [
        "-H",
        "X-Forwarded-For: 127.0.0.1",
        "-H",
        "X-Forwarded-Proto: https",
    ];
    check(
        ask(&token, &format!("{plain}/timeline"), &forged),
        "tls_required",
    );
    let new = ["--json", r#"{"name": "New", "scope": "read"}"#];
    check(
        ask(node.token(), &format!("{plain}/tokens"), &new),
        "tls_required",
    );
    check(
        ask(node.token(), &format!("{tls}/tokens"), &new),
        "201 Created",
    );
    check(
        ask(
            "none",
            &format!("{plain}/session"),
            &["--json", r#"{"password": "long enough"}"#],
        ),
        "tls_required",
    );
    for (name, expect) in [
        ("nas.fritz.box", "200 OK"),
        ("example.org", "no alternative certificate subject name"),
    ] {
        let resolved = ["--resolve", &format!("{name}:8787:{}", address(0))];
        check(
            ask(&token, &format!("https://{name}:8787/healthz"), &resolved),
            expect,
        );
    }
    let _ = home
        .at_socket()
        .ask("DELETE", "/api/v1/household/certificate", &[], &[])
        .is(204);
    check(
        ask(&token, &format!("{tls}/timeline"), &[]),
        "unable to get local issuer certificate",
    );
}

/// A browser's exception is for one certificate, so it fails at the second connection of the check.
#[test]
fn system_the_check_of_trust_shows_a_new_certificate_to_one_connection() {
    let home = Household::found();
    let node = home.serve();
    let root = home.folder("root.crt");
    fs::write(&root, node.client().get("/kinfolio-ca.crt").is(200).body).unwrap();
    let ask = |method: &str, path: &str| {
        let mut curl = curl(&root);
        curl.args(["--oauth2-bearer", node.token(), "--request", method])
            .args(["--write-out", "%{certs}"])
            .arg(format!("https://{}{path}", node.api()));
        let printed = ran(&mut curl).succeeded().stdout;
        let (answer, certificate) = printed.split_once("BEGIN CERTIFICATE").unwrap();
        (answer.to_owned(), certificate.to_owned())
    };
    let check = || ask("POST", "/api/v1/certificate-check");
    let (_, usual) = ask("GET", "/healthz");

    let (answer, certificate) = check();
    assert!(answer.contains(r#"{"repeat":true}"#), "{answer}");
    assert!(answer.contains("connection: close"), "{answer}");
    assert_eq!(certificate, usual);
    let (answer, certificate) = check();
    assert!(answer.contains(r#"{"repeat":false}"#), "{answer}");
    assert_ne!(certificate, usual);
    assert_eq!(ask("GET", "/healthz").1, usual);

    let without_tls = node
        .client()
        .ask("POST", "/api/v1/certificate-check", &[], b"");
    assert_eq!(without_tls.json()["repeat"], false);
}

#[test]
fn system_a_given_certificate_is_checked_and_can_be_renewed_without_a_restart() {
    let home = Household::found();
    let [old, current, next] = [("old", -2), ("current", 30), ("next", 80)]
        .map(|(name, days)| certificate(&home, name, days));
    for (certificate, key, expect) in [
        (&old[0], &old[1], "old.crt expired on 20"),
        (
            &current[0],
            &next[1],
            "the key does not fit the certificate",
        ),
        (&current[1], &current[1], "cannot read a certificate from"),
    ] {
        let serve = [
            "serve",
            "--api",
            "127.0.0.1:0",
            "--peer",
            "127.0.0.1:0",
            "--tls-cert",
            certificate,
            "--tls-key",
            key,
        ];
        let refused = home.run(serve).exited(1).stderr;
        assert!(
            refused.contains(expect) && refused.lines().count() == 1,
            "{refused}"
        );
    }
    let names = ["KINFOLIO_TLS_CERT", "KINFOLIO_TLS_KEY"].map(str::to_owned);
    let node = home.serve_with(names.into_iter().zip(current.clone()));
    let is_trusted = |certificate: &str| {
        let url = format!("https://{}/healthz", node.api());
        ran(curl(Path::new(certificate)).arg(url))
            .stdout
            .contains("200 OK")
    };
    assert!(is_trusted(&current[0]) && !is_trusted(&next[0]));
    let _ = node.stranger().get("/healthz").is(200);
    for (from, to) in next.iter().zip(&current) {
        fs::copy(from, to).unwrap();
    }
    assert!(is_trusted(&next[0]));
}
