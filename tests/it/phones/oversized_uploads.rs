//! An upload that announces more than the limit is refused before its body is sent.

use std::io::Write;

use harness::http::Answer;
use harness::library::Household;

use crate::phones::connect;

const LENGTH: u64 = 65 << 30;

#[test]
fn every_way_in_refuses_65_gib_at_once() {
    let home = Household::found();
    let node = home.serve();
    let phone = connect(&home, "Phone");
    let client = node.client();
    let small = [
        ("tus-resumable", "1.0.0"),
        ("upload-length", "10"),
        ("upload-metadata", "filename YS5qcGc="),
    ];
    let created = client.ask("POST", "/api/v1/uploads", &small, b"").is(201);
    let part = format!("PATCH {}", created.header("location"));

    let file = format!("content-length: {LENGTH}");
    let form = format!("{file}\r\ncontent-type: multipart/form-data; boundary=b");
    let tus = format!(
        "tus-resumable: 1.0.0\r\nupload-length: {LENGTH}\r\nupload-metadata: filename YS5qcGc="
    );
    let tus_part = format!(
        "{file}\r\ntus-resumable: 1.0.0\r\nupload-offset: 0\r\ncontent-type: application/offset+octet-stream"
    );
    let finder = format!("transfer-encoding: chunked\r\nx-expected-entity-length: {LENGTH}");
    for (request, token, headers) in [
        ("POST /api/v1/files?name=film.mp4", node.token(), &file),
        ("POST /api/v1/files", node.token(), &form),
        ("POST /api/v1/archives", node.token(), &form),
        ("POST /api/v1/upload-details", node.token(), &form),
        ("POST /api/v1/uploads", node.token(), &tus),
        (part.as_str(), node.token(), &tus_part),
        ("PUT /dav/Inbox/film.mp4", phone.as_str(), &file),
        ("PUT /dav/Inbox/film.mp4", phone.as_str(), &finder),
        ("POST /api/assets", phone.as_str(), &form),
    ] {
        let mut stream = client.connect();
        let head = format!(
            "{request} HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\nexpect: 100-continue\r\n\
            authorization: Bearer {token}\r\n{headers}\r\n\r\n"
        );
        stream.write_all(head.as_bytes()).unwrap();
        let answer = Answer::read_from(&mut *stream);
        let text = String::from_utf8_lossy(&answer.body);
        assert_eq!(answer.status, 413, "{request}: {text}");
        assert!(
            text.contains("is larger than 68719476736 bytes"),
            "{request}: {text}"
        );
    }
    home.finds("", 0);
}
