//! The list of what a caller may do, from which the pages choose their controls.

use std::collections::BTreeSet;

use harness::http::Client;
use harness::library::Household;
use serde_json::json;

fn may(client: &Client) -> BTreeSet<String> {
    serde_json::from_value(client.get("/api/v1/session").is(200).json()["may"].take()).unwrap()
}

/// The path of a route, with values that name nothing.
fn path_of(route: &str) -> String {
    let parts = route.split('/').map(|part| {
        if part.starts_with('{') {
            "0000000000000000"
        } else {
            part
        }
    });
    Vec::from_iter(parts).join("/")
}

#[test]
fn the_list_has_what_a_caller_can_read_and_nothing_that_is_refused() {
    let home = Household::found();
    let node = home.serve();
    let all = may(&home.at_socket());
    assert!(all.contains("POST /api/v1/exports") && all.contains("POST /api/v1/hidden/unlock"));
    let mut callers = vec![("admin", node.client())];
    for scope in ["read", "add", "edit"] {
        let made = node.client().send(
            "POST",
            "/api/v1/tokens",
            &json!({ "name": scope, "scope": scope }),
        );
        callers.push((
            scope,
            Client::new(node.api(), made.is(201).json()["token"].as_str()),
        ));
    }
    home.run(["phones", "on"]).succeeded();
    let phone = home.json(["phones", "add", "Kitchen", "--family"]);
    callers.push(("family", Client::new(node.api(), phone["token"].as_str())));

    let mut wrong = Vec::new();
    for (name, client) in callers {
        let own = may(&client);
        assert_eq!(
            own.contains("POST /api/v1/edits"),
            !["read", "add"].contains(&name),
            "{name}"
        );
        for request in all.iter().filter(|request| !request.ends_with("/events")) {
            let (method, route) = request.split_once(' ').unwrap();
            if !own.contains(request) {
                let status = client.send(method, &path_of(route), &json!({})).status;
                if status != 403 {
                    wrong.push(format!("{name}: {request} is not listed: {status}"));
                }
            } else if method == "GET"
                && !route.contains("/visits/")
                && !route.starts_with("/api/v1/phone")
                && client.get(&path_of(route)).status == 403
            {
                wrong.push(format!("{name}: {request} is listed, and refused"));
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}
