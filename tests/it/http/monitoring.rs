//! Logs, metrics and traces, as Prometheus and an OpenTelemetry collector take them.

use std::fs::{self, File};
use std::io::{BufRead, BufReader};
use std::process::Command;

use harness::house;
use harness::http::Client;
use harness::library::{Household, eventually, ran};
use harness::tools::{Server, free_address, project, tool};
use serde_json::{Value, json};

use crate::access::{add_token, log};

fn promtool() -> Command {
    Command::new(tool("api-servers/usr/bin/promtool"))
}

#[test]
fn system_promtool_accepts_metrics_rules_and_the_dashboard() {
    let home = Household::found();
    let backup = home.folder("backup");
    fs::create_dir(&backup).unwrap();
    let token = add_token(&home, "Prometheus", "metrics");
    let node = home.serve();
    let bucket = json!({ "bucket": format!("file://{}", backup.display()) });
    let _ = node
        .client()
        .send("PATCH", "/api/v1/household", &bucket)
        .is(200);
    let _ = node.stranger().get("/readyz").is(200);

    let [alerts, tests, dashboard] = ["alerts.yml", "alerts.test.yml", "dashboard.json"]
        .map(|name| project(&format!("deploy/monitoring/{name}")));
    ran(promtool().args(["check", "rules"]).arg(&alerts)).succeeded();
    ran(promtool().args(["test", "rules"]).arg(tests)).succeeded();
    let dashboard: Value = serde_json::from_slice(&fs::read(dashboard).unwrap()).unwrap();
    let targets = dashboard["panels"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(|panel| panel["targets"].as_array().unwrap());
    let rules = targets
        .enumerate()
        .map(|(n, target)| json!({ "record": format!("q{n}"), "expr": target["expr"] }));
    let queries = json!({ "groups": [{ "name": "dashboard", "rules": rules.collect::<Value>() }] })
        .to_string();
    fs::write(home.folder("queries.yml"), &queries).unwrap();
    ran(promtool()
        .args(["check", "rules"])
        .arg(home.folder("queries.yml")))
    .succeeded();

    let used = fs::read_to_string(alerts).unwrap() + &queries;
    let used = used.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    // These two appear after a scrub, and with a given certificate.
    let used: Vec<_> = used
        .filter(|word| word.starts_with("kinfolio_") && !word.contains("timestamp"))
        .collect();
    house::settle();
    let metrics = Client::new(node.api(), Some(&token))
        .get("/metrics")
        .is(200)
        .body;
    let metrics = String::from_utf8(metrics).unwrap();
    for name in used {
        assert!(
            metrics.contains(&format!("# TYPE {name} ")),
            "{name} is missing"
        );
    }
    assert!(metrics.contains("\nkinfolio_quorum 1\n"), "{metrics}");
    fs::write(home.folder("metrics"), metrics).unwrap();
    let checked = promtool()
        .args(["check", "metrics"])
        .stdin(File::open(home.folder("metrics")).unwrap())
        .output();
    assert!(checked.as_ref().unwrap().status.success(), "{checked:?}");
}

#[test]
fn system_a_collector_gets_logs_metrics_and_spans() {
    const TRACE: &str = "4bf92f3577b34da6a3ce929d0e0e4736";
    let home = Household::found();
    let address = free_address();
    let received = home.folder("received");
    let mut rotel = Command::new(tool("api-clients-1/bin/rotel-agent"));
    rotel.args([
        "start",
        "--exporter",
        "blackhole",
        "--otlp-http-endpoint",
        &address,
    ]);
    rotel.args([
        "--otlp-grpc-endpoint",
        "127.0.0.1:0",
        "--debug-log",
        "traces",
        "--debug-log",
        "metrics",
        "--debug-log",
        "logs",
    ]);
    rotel
        .args(["--debug-log-verbosity", "detailed"])
        .stdout(File::create(&received).unwrap());
    let _rotel = Server::start(&mut rotel, &address);
    let node = home.serve_with([(
        "OTEL_EXPORTER_OTLP_ENDPOINT".to_owned(),
        format!("http://{address}"),
    )]);
    let headers = [
        ("traceparent", &*format!("00-{TRACE}-00f067aa0ba902b7-01")),
        ("authorization", "Bearer wrong"),
    ];
    let _ = node
        .stranger()
        .ask("DELETE", "/api/v1/people/Grandma", &headers, &[])
        .is(401);
    let expected = [
        "a wrong token was refused",
        "kinfolio_quorum",
        "DELETE /api/v1/people/{name}",
        TRACE,
    ];
    let text = eventually("all three arrive", || {
        Some(fs::read_to_string(&received).unwrap())
            .filter(|text| expected.iter().all(|part| text.contains(part)))
    });
    assert!(!text.contains("Grandma"));

    assert!(node.terminate().success());
    let lines: Vec<Value> = log(&home)
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    let refused = lines
        .iter()
        .find(|line| line["message"] == expected[0])
        .unwrap();
    assert_eq!(
        (&refused["log.level"], &refused["trace.id"]),
        (&json!("warn"), &json!(TRACE))
    );
    for line in &lines {
        assert!(
            line["@timestamp"]
                .as_str()
                .unwrap()
                .parse::<jiff::Timestamp>()
                .is_ok(),
            "{line}"
        );
        assert!(
            line["ecs.version"].is_string() && line["service.name"] == "kinfolio",
            "{line}"
        );
    }
}

#[test]
fn smoke_the_log_goes_to_stdout_if_configured() {
    let home = Household::found();
    let address = free_address();
    let mut serve = home.command([
        "serve",
        "--log-stdout",
        "--api",
        &address,
        "--peer",
        "127.0.0.1:0",
    ]);
    let (printed, stdout) = std::io::pipe().unwrap();
    let _node = Server::start(serve.stdout(stdout), &address);
    // The pipe must end if the program does.
    drop(serve);
    let mut lines = BufReader::new(printed).lines();
    let mut is_logged = false;
    let mut is_ready = false;
    while !(is_logged && is_ready) {
        let line = lines.next().expect("both lines come").unwrap();
        is_ready |= line.starts_with("ready api=");
        is_logged |=
            serde_json::from_str::<Value>(&line).is_ok_and(|line| line["message"] == "serving");
    }
}
