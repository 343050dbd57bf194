//! Every route with every kind of credentials that must not work: directly, and through nginx and Caddy.

use std::fmt::Write;
use std::fs;
use std::process::Command;

use harness::http::{Answer, Client};
use harness::library::{Household, Node, eventually, ran};
use harness::tools::{Server, free_address, project, tool};
use insta::assert_snapshot;
use serde_json::Value;

use super::tls::{certificate, curl};
use super::{add_token, log};

const SCOPES: [&str; 5] = ["metrics", "read", "add", "edit", "admin"];

struct Operation {
    method: String,
    route: String,
    declared: Value,
}

impl Operation {
    fn all(node: &Node) -> Vec<Self> {
        let description = node.client().get("/openapi.json").is(200).json();
        let paths = description["paths"].as_object().unwrap().iter();
        let all = paths.flat_map(|(route, item)| {
            item.as_object()
                .unwrap()
                .iter()
                .map(|(method, declared)| Self {
                    method: method.to_uppercase(),
                    route: route.clone(),
                    declared: declared.clone(),
                })
        });
        all.collect()
    }

    fn scope(&self) -> Option<&str> {
        self.declared["security"][0]["token"][0].as_str()
    }

    /// Sends its example, and checks that the answer's status is listed.
    fn send(&self, client: &Client) -> Answer {
        let text = |value: &Value| {
            value
                .as_str()
                .map_or_else(|| value.to_string(), str::to_owned)
        };
        let mut path = format!("{}?", self.route);
        let mut headers = Vec::new();
        for parameter in self.declared["parameters"].as_array().into_iter().flatten() {
            let name = text(&parameter["name"]);
            let example = &parameter["example"];
            let encoded = text(example).replace(' ', "%20");
            match parameter["in"].as_str().unwrap() {
                _ if example.is_null() => assert_ne!(
                    parameter["required"], true,
                    "{path} has no example of {name}"
                ),
                "path" => path = path.replace(&format!("{{{name}}}"), &encoded),
                "query" => write!(path, "{name}={encoded}&").unwrap(),
                _ => headers.push((name, text(example))),
            }
        }
        let content = self.declared["requestBody"]["content"].as_object();
        let body = content
            .and_then(|content| content.iter().next())
            .map(|(kind, media)| {
                assert!(!media["example"].is_null(), "{path} has no example");
                // The example of a webhook must not lead to a program of this machine.
                let example = text(&media["example"]).replace("localhost:8123", &free_address());
let (kind, body) = match kind.as_str() {
"multipart/form-data" => (format!("{kind}; boundary=b"), format!("--b\r\ncontent-disposition: form-data; filename=\"a.zip\"\r\n\r\n{example}\r\n--b--")),
_ => (kind.clone(), example),
};
headers.push(("content-type".to_owned(), kind));
body
            });
        let headers: Vec<_> = headers
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
            .collect();
        let path = path.trim_end_matches(['?', '&']);
        let body = body.unwrap_or_default();
        let answer = client.ask(&self.method, path, &headers, body.as_bytes());
        let is_listed = self.declared["responses"]
            .get(answer.status.to_string())
            .is_some();
        assert!(is_listed, "{} {path}: {}", self.method, answer.status);
        answer
    }
}

#[test]
fn every_openapi_example_is_a_valid_request() {
    let home = Household::found();
    let node = home.serve();
    let mut table = String::new();
    for operation in Operation::all(&node) {
        let Operation { method, route, .. } = &operation;
        writeln!(
            table,
            "{:7} {method:7} {route}",
            operation.scope().unwrap_or("-")
        )
        .unwrap();
        if !["/api/v1/events", "/api/v1/admin-token"].contains(&route.as_str()) {
            let answer = operation.send(&node.client());
            let is_understood = answer.status < 400
                || matches!(answer.status, 401 | 403 | 404 | 409)
                // The examples are no real invitation and no real map.
                || matches!(answer.json()["code"].as_str(), Some("other_household" | "bad_street_map"))
                // The file in a form is no plan.
                || route == "/api/v1/upload-details";
            assert!(
                is_understood,
                "{method} {route}: {}",
                String::from_utf8_lossy(&answer.body)
            );
        }
    }
    assert_snapshot!("scopes", table);
}

#[test]
fn system_every_route_refuses_bad_credentials_also_behind_proxies() {
    let home = Household::found();
    let node = home.serve_with([("KINFOLIO_TRUSTED_PROXY".to_owned(), "127.0.0.1".to_owned())]);
    let tokens = SCOPES.map(|scope| add_token(&home, scope, scope));
    home.run(["phones", "on"]).succeeded();
    let phone = add_token(&home, "phone", "phone");
    let revoked = add_token(&home, "revoked", "admin");
    home.run(["tokens", "revoke", "revoked"]).succeeded();
    let expired = home.json([
        "tokens",
        "add",
        "expired",
        "--scope",
        "admin",
        "--expires",
        "1s",
    ]);
    let expired = expired["token"].as_str().unwrap();
    eventually("it expires", || {
        let answer = Client::new(node.api(), Some(expired))
            .get("/api/v1/session")
            .json();
        answer["detail"]
            .as_str()?
            .contains("has expired")
            .then_some(())
    });
    let proxies = [nginx(&home, &node), caddy(&home, &node)];
    for address in [node.api(), &proxies[0].plain, &proxies[1].plain] {
        let client = |token| Client::new(address, token);
        let bad = [None, Some("kf_wrong"), Some(expired), Some(&revoked)].map(client);
        let phone = client(Some(&phone));
        let good = tokens.each_ref().map(|token| client(Some(token)));
        for operation in Operation::all(&node) {
            let Some(needed) = operation.scope() else {
                continue;
            };
            // A right token ends the delays.
            assert_eq!(
                good[0].get("/api/v1/session").is(200).json()["scope"],
                "metrics"
            );
            for client in &bad {
                operation.send(client).is_problem(401, "unauthorized");
            }
            if needed != "phone" {
                operation.send(&phone).is_problem(403, "insufficient_scope");
            }
            let needed = if needed == "phone" { "add" } else { needed };
            let needed = SCOPES.iter().position(|scope| *scope == needed).unwrap();
            for client in &good[..needed] {
                operation.send(client).is_problem(403, "insufficient_scope");
            }
            if operation.method == "GET" && operation.route != "/api/v1/events" {
                let answer = operation.send(&good[needed]);
                let is_local_only =
                    answer.status == 403 && answer.json()["code"] == "not_this_machine";
                assert!(
                    !matches!(answer.status, 401 | 403) || is_local_only,
                    "{}",
                    operation.route
                );
            }
        }
        let upload = || {
            drop(
                good[2]
                    .ask(
                        "POST",
                        "/api/v1/files?name=a",
                        &[],
                        address.repeat(200_000).as_bytes(),
                    )
                    .is(201),
            );
        };
        good[1].listen(upload, |name, _| name == "photos");
    }
    let clients = ["127.0.0.7", "127.0.0.8"];
    for (proxy, from) in proxies.iter().zip(clients) {
        let origin = format!("https://{}", proxy.tls);
        let sign_in = |token: &str| {
            let mut curl = curl(&home.folder("proxy.crt"));
            curl.args([
                "--interface",
                from,
                "-H",
                "X-Forwarded-For: 192.0.2.1",
                "-H",
                "X-Forwarded-Proto: http",
            ]);
            curl.args([
                "-H",
                &format!("Origin: {origin}"),
                "--json",
                &format!(r#"{{"token": "{token}"}}"#),
            ]);
            ran(curl.arg(format!("{origin}/api/v1/session")))
                .succeeded()
                .stdout
        };
        let signed_in = sign_in(&tokens[1]);
        assert!(
            signed_in.contains("__Host-kinfolio_session") && signed_in.contains("; Secure"),
            "{signed_in}"
        );
        assert!(sign_in("wrong").contains("unauthorized"));
    }
    // The log is complete once the program has ended.
    assert!(node.terminate().success());
    let log = log(&home);
    for from in clients {
        assert!(log.contains(&format!(r#""client.ip":"{from}""#)), "{from}");
    }
    assert!(!log.contains("192.0.2.1"));
}

/// A proxy with the documented configuration, at two addresses of loopback.
struct Proxy {
    plain: String,
    tls: String,
    _server: Server,
}

fn nginx(home: &Household, node: &Node) -> Proxy {
    let plain = free_address();
    let tls = free_address();
    let folder = home.folder("nginx");
    let [certificate, key] = certificate(home, "proxy", 30);
    let server = fs::read_to_string(project("deploy/proxy/nginx.conf")).unwrap();
    let server = server
        .replace("listen 443", &format!("listen {plain}; listen {tls}"))
        .replace("/etc/ssl/photos/fullchain.pem", &certificate)
        .replace("/etc/ssl/photos/key.pem", &key)
        .replace("127.0.0.1:8787", node.api());
    let folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
        .map(|name| format!("{name}_temp_path tmp;"));
    let head = "daemon off; master_process off; pid pid; events {}";
    fs::create_dir(&folder).unwrap();
    fs::write(
        folder.join("conf"),
        format!(
            "{head} http {{ access_log off; {}\n{server} }}",
            folders.concat()
        ),
    )
    .unwrap();
    let mut nginx = Command::new(tool("api-servers/usr/sbin/nginx"));
    let server = Server::start(
        nginx.args(["-e", "stderr", "-c", "conf", "-p"]).arg(folder),
        &tls,
    );
    Proxy {
        plain,
        tls,
        _server: server,
    }
}

fn caddy(home: &Household, node: &Node) -> Proxy {
    let plain = free_address();
    let tls = free_address();
    let folder = home.folder("caddy");
    let [certificate, key] =
        ["proxy.crt", "proxy.key"].map(|name| home.folder(name).display().to_string());
    let site = fs::read_to_string(project("deploy/proxy/Caddyfile")).unwrap();
    let site = |begin: &str| {
        site.replace("127.0.0.1:8787", node.api())
            .replace("photos.example.org {", begin)
    };
    let config = [
        "{\nadmin off\nauto_https off\nlog {\nlevel ERROR\n}\n}\n".to_owned(),
        site(&format!("http://{plain} {{\nbind 127.0.0.1")),
        site(&format!(
            "https://{tls} {{\nbind 127.0.0.1\ntls {certificate} {key}"
        )),
    ];
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("Caddyfile"), config.concat()).unwrap();
    let mut caddy = Command::new(tool("api-servers/usr/bin/caddy"));
    caddy
        .arg("run")
        .current_dir(&folder)
        .env("XDG_DATA_HOME", &folder)
        .env("XDG_CONFIG_HOME", &folder);
    let server = Server::start(&mut caddy, &tls);
    eventually("Caddy listens without TLS", || {
        std::net::TcpStream::connect(&plain).ok()
    });
    Proxy {
        plain,
        tls,
        _server: server,
    }
}
