//! A small HTTP client that shows everything and follows nothing.

#![expect(
    clippy::panic,
    reason = "a test that cannot go on says so by panicking"
)]

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};

use kinfolio_environment::net::memory::Address;
use serde_json::Value;
use ureq::http::{Request, Response};
use ureq::unversioned::resolver::DefaultResolver;
use ureq::{Agent, Body};

use crate::house;
use crate::house::connection::{Connection, InMemory};
use crate::library::{TIMEOUT, once_settled};

/// A client of one node.
pub struct Client {
    agent: Agent,
    address: String,
    token: Option<String>,
    /// The library's own socket, where it is asked there and not over the network.
    socket: Option<PathBuf>,
    hidden_key: Option<String>,
}

/// A connection to a node.
pub trait Stream: Read + Write {}
impl<T: Read + Write> Stream for T {}

/// An answer.
#[derive(Debug)]
pub struct Answer {
    /// The status.
    pub status: u16,
    /// Header names, lower-case, and values.
    pub headers: Vec<(String, String)>,
    /// The body.
    pub body: Vec<u8>,
}

impl Client {
    /// A client of the node at `address`.
    #[must_use]
    pub fn new(address: &str, token: Option<&str>) -> Self {
        let config = Agent::config_builder()
            .http_status_as_error(false)
            .max_redirects(0)
            .allow_non_standard_methods(true);
        let agent = if house::is_story() {
            Agent::with_parts(
                config.proxy(None).build(),
                InMemory,
                DefaultResolver::default(),
            )
        } else {
            config.timeout_global(Some(TIMEOUT)).build().into()
        };
        let token = token.map(str::to_owned);
        Self {
            agent,
            address: address.to_owned(),
            token,
            socket: None,
            hidden_key: None,
        }
    }

    /// The same client, which also sees hidden photos.
    /// In a restored library, it first chooses to go without a password, as a person would have to.
    #[must_use]
    pub fn with_hidden(self) -> Self {
        let nothing = serde_json::json!({});
        let mut answer = self.send("POST", "/api/v1/hidden/unlock", &nothing);
        if answer.json()["code"] == "locked_after_restore" {
            let _ = self.send("DELETE", "/api/v1/household/password", &nothing);
            answer = self.send("POST", "/api/v1/hidden/unlock", &nothing);
        }
        let hidden_key = answer.json()["key"].as_str().map(str::to_owned);
        Self { hidden_key, ..self }
    }

    /// A client of the node that listens at this socket, as the command line is one.
    #[must_use]
    pub fn at_socket(socket: &Path) -> Self {
        Self {
            socket: Some(socket.to_owned()),
            ..Self::new("localhost", None)
        }
    }

    /// A connection on which nothing was sent yet.
    ///
    /// # Panics
    /// The node does not listen.
    #[must_use]
    pub fn connect(&self) -> Box<dyn Stream> {
        if house::is_story() {
            let port = || Address::Port(self.address.parse().expect("an address"));
            let address = self.socket.as_deref().map_or_else(port, Address::socket);
            return Box::new(Connection::to(&address).expect("a node"));
        }
        match &self.socket {
            #[cfg(unix)]
            Some(path) => {
                let stream = std::os::unix::net::UnixStream::connect(path).expect("a node");
                stream.set_read_timeout(Some(TIMEOUT)).expect("a socket");
                Box::new(stream)
            }
            _ => {
                let stream = TcpStream::connect(&self.address).expect("a node");
                stream.set_read_timeout(Some(TIMEOUT)).expect("a socket");
                Box::new(stream)
            }
        }
    }

    /// Sends a request on a connection of its own, whose end is the end of the answer.
    ///
    /// # Panics
    /// The connection failed.
    #[must_use]
    pub fn begin(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> Box<dyn Stream> {
        let mut stream = self.connect();
        let mut head = format!("{method} {path} HTTP/1.0\r\nhost: localhost\r\n");
        if let Some(token) = &self.token {
            head.push_str(&format!("authorization: Bearer {token}\r\n"));
        }
        for (name, value) in headers {
            head.push_str(&format!("{name}: {value}\r\n"));
        }
        head.push_str(&format!("content-length: {}\r\n\r\n", body.len()));
        // In one piece: a node that answers before it has read the body closes the connection.
        let request = [head.as_bytes(), body].concat();
        stream.write_all(&request).expect("a living node");
        stream
    }

    /// What is said to an upload whose next part is damaged on the way.
    ///
    /// # Panics
    /// The connection failed.
    #[must_use]
    pub fn interrupted(&self, path: &str) -> Answer {
        let mut stream = self.connect();
        let head = format!("POST {path} HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n");
        let body = "transfer-encoding: chunked\r\n\r\n5\r\nhello\r\nnone\r\n";
        stream
            .write_all(format!("{head}{body}").as_bytes())
            .expect("a living node");
        Answer::read_from(&mut *stream)
    }

    /// Asks; `headers` come on top of the token.
    ///
    /// # Panics
    /// The connection failed.
    pub fn ask(&self, method: &str, path: &str, headers: &[(&str, &str)], body: &[u8]) -> Answer {
        if self.socket.is_some() {
            return Answer::read_from(&mut *self.begin(method, path, headers, body));
        }
        let mut answer = self.try_ask(method, path, headers, body);
        if answer.is_err() && method == "GET" {
            // The server may close a connection just when it is used again. Browsers repeat such requests, too.
            answer = self.try_ask(method, path, headers, body);
        }
        answer.unwrap_or_else(|error| panic!("{method} {path}: {error}"))
    }

    /// The same of a node that may be gone.
    ///
    /// # Errors
    /// The connection failed; what was asked for may have been done.
    pub fn try_ask(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> Result<Answer, ureq::Error> {
        let path = match self
            .hidden_key
            .as_ref()
            .filter(|_| path.starts_with("/api/v1/"))
        {
            Some(key) if path.contains('?') => format!("{path}&hidden={key}"),
            Some(key) => format!("{path}?hidden={key}"),
            None => path.to_owned(),
        };
        let mut request = Request::builder()
            .method(method)
            .uri(format!("http://{}{path}", self.address));
        if let Some(token) = &self.token {
            request = request.header("authorization", format!("Bearer {token}"));
        }
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let answer = if body.is_empty() && matches!(method, "GET" | "HEAD" | "DELETE") {
            self.agent.run(request.body(()).expect("a sound request"))
        } else {
            self.agent.run(request.body(body).expect("a sound request"))
        };
        Answer::read(answer?)
    }

    /// Asks for a resource.
    pub fn get(&self, path: &str) -> Answer {
        self.ask("GET", path, &[], &[])
    }

    /// Posts a form with one file.
    pub fn form(&self, path: &str, field: &str, name: &str, bytes: &[u8]) -> Answer {
        self.form_of(path, field, &[(name.to_owned(), bytes)])
    }

    fn form_of(&self, path: &str, field: &str, files: &[(String, &[u8])]) -> Answer {
        let mut body = Vec::new();
        for (name, bytes) in files {
            let head = format!(
                "--boundary\r\ncontent-disposition: form-data; name=\"{field}\"; filename=\"{name}\"\r\n\r\n"
            );
            body.extend([head.as_bytes(), bytes, b"\r\n"].concat());
        }
        body.extend(b"--boundary--\r\n");
        let headers = [("content-type", "multipart/form-data; boundary=boundary")];
        self.ask("POST", path, &headers, &body)
    }

    /// Uploads a folder with an export as the browser does. Returns the warnings by path, or `None` if a request was
    /// refused.
    pub fn drop_folder(&self, files: &[(&str, Vec<u8>)]) -> Option<Vec<(String, String)>> {
        let accepted = |answer: Answer| (answer.status < 300).then(|| answer.json());
        let position = |number: &Value| number.as_u64().expect("a position") as usize;
        let paths =
            serde_json::json!({ "paths": Vec::from_iter(files.iter().map(|(path, _)| path)) });
        let plan = accepted(self.send("POST", "/api/v1/upload-plan", &paths))?;
        let paths = paths.to_string();
        let mut form = vec![("paths".to_owned(), paths.as_bytes())];
        let lists = plan["lists"].as_array().expect("an export").iter();
        form.extend(lists.map(|at| (at.to_string(), &files[position(at)].1[..])));
        let details = accepted(self.form_of("/api/v1/upload-details", "file", &form))?;
        let mut warnings = Vec::new();
        for upload in plan["uploads"].as_array()? {
            let (path, bytes) = &files[position(&upload["file"])];
            let told = details["files"]
                .as_array()?
                .iter()
                .find(|one| one["file"] == upload["file"]);
            let warning = told.and_then(|told| told["warning"].as_str());
            warnings.extend(warning.map(|text| ((*path).to_owned(), text.to_owned())));
            let Some(sidecar) = told.map_or(Some(""), |told| told["sidecar"].as_str()) else {
                continue;
            };
            let beside = if sidecar.is_empty() {
                String::new()
            } else {
                sidecar.len().to_string()
            };
            let address = format!(
                "/api/v1/files?name={}&beside={beside}",
                path.replace(' ', "%20")
            );
            accepted(self.ask("POST", &address, &[], &[sidecar.as_bytes(), bytes].concat()))?;
        }
        Some(warnings)
    }

    /// Waits until an import is done, and returns it.
    pub fn receipt(&self, job: &Value) -> Value {
        let path = format!("/api/v1/imports/{}", job["id"].as_str().expect("an import"));
        once_settled("the import is done", || {
            Some(self.get(&path).json()).filter(|job| job["state"] == "done")
        })
    }

    /// Waits until an edit of this device is committed. Its receipt says "pending" if the votes took over a second.
    pub fn wait_for_commit(&self, receipt: &Value) {
        if receipt["state"] != "committed" {
            assert_eq!(receipt["state"], "pending", "{receipt}");
            once_settled("the edit is committed", || {
                (self.get("/api/v1/ledger").json()["pending"] == 0).then_some(())
            });
        }
    }

    /// The value of a metric, by its name without `kinfolio_` and with its labels.
    pub fn metric(&self, name: &str) -> Option<u64> {
        let all = self.get("/metrics").is(200).body;
        let start = format!("kinfolio_{name} ");
        String::from_utf8_lossy(&all)
            .lines()
            .find_map(|line| line.strip_prefix(&start)?.parse().ok())
    }

    /// Sends JSON.
    pub fn send(&self, method: &str, path: &str, body: &Value) -> Answer {
        let json = [("content-type", "application/json")];
        self.ask(method, path, &json, body.to_string().as_bytes())
    }

    /// Listens to events; gives each as its name and data to `look` until it says that it has
    /// seen enough. `then` runs once the stream is open.
    ///
    /// # Panics
    /// The stream ended before.
    pub fn listen(&self, then: impl FnOnce(), mut look: impl FnMut(&str, &Value) -> bool) {
        let mut stream = self.connect();
        let token = self.token.as_deref().unwrap_or_default();
        write!(
            stream,
            "GET /api/v1/events HTTP/1.1\r\nHost: {}\r\nAuthorization: Bearer {token}\r\n\r\n",
            self.address
        )
        .expect("a living node");
        let mut lines = BufReader::new(stream)
            .lines()
            .map(|line| line.expect("an event in time"));
        assert!(lines.next().expect("a status").contains("200"));
        assert!(lines.by_ref().any(|line| line.is_empty()), "headers end");
        then();
        let mut name = String::new();
        for line in lines {
            if let Some(event) = line.strip_prefix("event: ") {
                name = event.to_owned();
            } else if let Some(data) = line.strip_prefix("data: ")
                && look(&name, &serde_json::from_str(data).expect("JSON"))
            {
                return;
            }
        }
        panic!("the stream of events ended");
    }
}

impl Answer {
    fn read(answer: Response<Body>) -> Result<Self, ureq::Error> {
        let (parts, mut body) = answer.into_parts();
        let headers = parts
            .headers
            .iter()
            .map(|(name, value)| {
                (
                    name.to_string(),
                    String::from_utf8_lossy(value.as_bytes()).into_owned(),
                )
            })
            .collect();
        let body = body.with_config().limit(1 << 30).read_to_vec()?;
        Ok(Self {
            status: parts.status.as_u16(),
            headers,
            body,
        })
    }

    /// Reads the answer up to the end of its connection.
    ///
    /// # Panics
    /// There is none.
    pub fn read_from(stream: &mut dyn Stream) -> Self {
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer).expect("an answer");
        let end = answer.windows(4).position(|four| four == b"\r\n\r\n");
        let end = end.expect("the end of the headers");
        let head = String::from_utf8_lossy(&answer[..end]);
        let mut lines = head.lines();
        let status = lines.next().and_then(|line| line.split(' ').nth(1));
        let headers = lines.filter_map(|line| line.split_once(": "));
        Self {
            status: status.and_then(|word| word.parse().ok()).expect("a status"),
            headers: headers
                .map(|(name, value)| (name.to_lowercase(), value.to_owned()))
                .collect(),
            body: answer[end + 4..].to_vec(),
        }
    }

    /// A header's value; empty when it is absent.
    #[must_use]
    pub fn header(&self, name: &str) -> &str {
        let found = self.headers.iter().find(|(known, _)| known == name);
        found.map_or("", |(_, value)| value)
    }

    /// This, if it has that status.
    ///
    /// # Panics
    /// It has another.
    #[must_use]
    pub fn is(self, status: u16) -> Self {
        assert_eq!(
            self.status,
            status,
            "{}",
            String::from_utf8_lossy(&self.body)
        );
        self
    }

    /// The body as JSON.
    ///
    /// # Panics
    /// It is not.
    #[must_use]
    pub fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or_else(|error| panic!("{error}: {self:?}"))
    }

    /// Checks that this is a problem with that status and that code.
    ///
    /// # Panics
    /// It is not.
    pub fn is_problem(&self, status: u16, code: &str) {
        assert_eq!(
            self.header("content-type"),
            "application/problem+json",
            "{self:?}"
        );
        let problem = self.json();
        assert_eq!(
            (self.status, problem["code"].as_str()),
            (status, Some(code)),
            "{problem}"
        );
        assert_eq!(problem["status"], status);
        for field in ["type", "title", "detail"] {
            assert!(
                problem[field].as_str().is_some_and(|text| !text.is_empty()),
                "{problem}"
            );
        }
    }
}
