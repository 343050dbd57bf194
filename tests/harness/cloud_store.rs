//! A cloud on loopback with the container `photos`. It answers as S3, Backblaze B2 or Azure do, and checks only
//! that a request has a signature. It answers at once and needs no clock, so stories can use it.

#![expect(
    clippy::unwrap_used,
    reason = "a test that cannot go on says so by panicking"
)]

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;

use serde_json::{Value, json};

const LONG_AGO: &str = "Wed, 01 Jan 2020 00:00:00 GMT";

/// Whose answers it gives.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Provider {
    /// Amazon S3.
    #[default]
    Amazon,
    /// It has no conditional writes.
    Backblaze,
    /// Azure Blob Storage.
    Azure,
}

/// A cloud that runs until the test ends.
pub struct Store {
    address: String,
    state: Arc<Mutex<State>>,
}

/// The status, code and message of an error.
pub type Refusal = (u16, &'static str, &'static str);

/// What it has, and how it behaves.
#[derive(Default)]
pub struct State {
    provider: Provider,
    /// By key.
    pub objects: BTreeMap<String, Vec<u8>>,
    /// The keys of the objects that cannot be read until they are restored.
    pub archived: BTreeSet<String>,
    /// Whether archived objects are in a tier of Intelligent-Tiering, which listings do not show.
    pub hides_archive: bool,
    /// Versioning on S3, and soft delete on Azure.
    pub keeps_deleted: bool,
    /// Whether uploads get a version id although no version is kept, as on Cloudflare R2.
    pub sends_version_ids: bool,
    /// The last versions of deleted objects, by key.
    deleted: BTreeMap<String, Vec<u8>>,
    /// Whether anybody may read without a signature.
    pub is_public: bool,
    /// The content types by key.
    types: BTreeMap<String, String>,
    /// By id.
    pub uploads: BTreeMap<String, Upload>,
    /// Chooses the requests that fail. On Azure a deletion fails inside the answer to its batch.
    pub refuses: Option<fn(&Request) -> Option<Refusal>>,
    /// The kind and key of each request.
    pub log: Vec<(&'static str, String)>,
}

/// An upload in parts that is not finished.
pub struct Upload {
    /// The key of its object.
    pub key: String,
    /// When it began.
    pub began: &'static str,
    /// By number.
    pub parts: BTreeMap<u32, Vec<u8>>,
}

/// A request to the cloud.
pub struct Request {
    /// `GET`, `HEAD`, `PUT`, `LIST` or `DELETE`.
    pub kind: &'static str,
    /// The key of its object, or of the first of several.
    pub key: String,
    /// Its parameters.
    pub query: BTreeMap<String, String>,
    headers: BTreeMap<String, String>,
    body: Vec<u8>,
}

/// The status, the headers with their line ends, and the body.
type Answer = (u16, String, Vec<u8>);

impl Store {
    /// Starts it without objects.
    #[must_use]
    pub fn start(provider: Provider) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let state = Arc::new(Mutex::new(State {
            provider,
            ..State::default()
        }));
        let shared = Arc::clone(&state);
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let state = Arc::clone(&shared);
                thread::spawn(move || serve(client, &state));
            }
        });
        Self { address, state }
    }

    /// No request is answered while this is held.
    pub fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    /// The address of a backup in it.
    #[must_use]
    pub fn url(&self) -> &'static str {
        match self.state().provider {
            Provider::Azure => "az://photos/home",
            Provider::Amazon | Provider::Backblaze => "s3://photos/home",
        }
    }

    /// Where it listens.
    #[must_use]
    pub fn endpoint(&self) -> String {
        format!("http://{}", self.address)
    }

    /// What a person enters to use it.
    #[must_use]
    pub fn location(&self) -> Value {
        let credentials = json!({ "account": "us", "secret": "aw==", "endpoint": self.endpoint() });
        json!({ "bucket": self.url(), "credentials": credentials })
    }

    /// The number of requests of each kind since the last call.
    #[expect(clippy::must_use_candidate, reason = "it also begins a new count")]
    pub fn take_requests(&self) -> BTreeMap<&'static str, usize> {
        let mut counts = BTreeMap::new();
        for (kind, _) in self.state().log.drain(..) {
            *counts.entry(kind).or_default() += 1;
        }
        counts
    }
}

fn serve(mut client: TcpStream, state: &Mutex<State>) -> io::Result<()> {
    client.set_nodelay(true)?;
    let mut from = BufReader::new(client.try_clone()?);
    loop {
        let request = read_request(&mut from)?;
        let (status, headers, body) = state.lock().unwrap().answer(&request);
        let length = body.len();
        let head = format!("HTTP/1.1 {status} X\r\n{headers}content-length: {length}\r\n\r\n");
        let body = if request.kind == "HEAD" {
            &[][..]
        } else {
            &body
        };
        client.write_all(&[head.as_bytes(), body].concat())?;
    }
}

fn read_request(from: &mut BufReader<TcpStream>) -> io::Result<Request> {
    let mut lines = from.lines();
    let first = lines.next().ok_or(io::ErrorKind::UnexpectedEof)??;
    let headers = lines.map_while(|line| {
        let line = line.ok()?;
        let (name, value) = line.split_once(':')?;
        Some((name.to_ascii_lowercase(), value.trim().to_owned()))
    });
    let headers: BTreeMap<_, _> = headers.collect();
    let length = headers.get("content-length");
    let mut body = vec![0; length.map_or(0, |length| length.parse().unwrap())];
    from.read_exact(&mut body)?;
    let words: Vec<_> = first.split(' ').collect();
    let (path, query) = words[1].split_once('?').unwrap_or((words[1], ""));
    let fields = query.split('&').map(|field| {
        let (name, value) = field.split_once('=').unwrap_or((field, ""));
        (name.to_owned(), value.replace("%2F", "/"))
    });
    let query: BTreeMap<_, _> = fields.collect();
    let mut key = path.strip_prefix("/photos/").unwrap_or_default().to_owned();
    let text = || String::from_utf8_lossy(&body).replace("%2F", "/");
    let kind = match words[0] {
        "GET" if key.is_empty() => "LIST",
        "GET" => "GET",
        "HEAD" => "HEAD",
        "DELETE" => "DELETE",
        "POST" if key.is_empty() => {
            let text = text();
            let named = text
                .split_once("<Key>")
                .or(text.split_once("DELETE /photos/"));
            key = named
                .unwrap()
                .1
                .split(['<', ' ', '?'])
                .next()
                .unwrap()
                .to_owned();
            "DELETE"
        }
        _ => "PUT",
    };
    Ok(Request {
        kind,
        key,
        query,
        headers,
        body,
    })
}

fn error((status, code, message): Refusal) -> Answer {
    let body = format!("<Error><Code>{code}</Code><Message>{message}</Message></Error>");
    (status, String::new(), body.into())
}

fn xml(body: String) -> Answer {
    (200, String::new(), body.into())
}

impl State {
    fn answer(&mut self, request: &Request) -> Answer {
        self.log.push((request.kind, request.key.clone()));
        let refusal = self.refuses.and_then(|refuses| refuses(request));
        if request
            .query
            .get("comp")
            .is_some_and(|comp| comp == "batch")
        {
            return self.delete_in_batch(&request.key, refusal);
        }
        if let Some(refusal) = refusal {
            return error(refusal);
        }
        let is_signed = request.headers.contains_key("authorization")
            || ["sig", "X-Amz-Signature"]
                .iter()
                .any(|name| request.query.contains_key(*name));
        if !is_signed && !self.is_public {
            return error((403, "AccessDenied", "Access Denied"));
        }
        if request.query.contains_key("uploads") || request.query.contains_key("uploadId") {
            return self.upload(request);
        }
        match request.kind {
            "LIST" => self.list(request.query.get("prefix").map_or("", String::as_str)),
            "PUT" => self.put(request),
            "DELETE" => self.delete(request),
            _ => self.read(request),
        }
    }

    /// One request to S3 can name many keys.
    fn delete(&mut self, request: &Request) -> Answer {
        let body = String::from_utf8_lossy(&request.body);
        let others = body
            .split("<Key>")
            .skip(2)
            .filter_map(|rest| rest.split('<').next());
        let deleted = [request.key.as_str()].into_iter().chain(others).map(|key| {
            let kept = self.objects.remove(key).filter(|_| self.keeps_deleted);
            self.deleted
                .extend(kept.map(|bytes| (key.to_owned(), bytes)));
            format!("<Deleted><Key>{key}</Key></Deleted>")
        });
        xml(format!(
            "<DeleteResult>{}</DeleteResult>",
            deleted.collect::<String>()
        ))
    }

    fn list(&self, prefix: &str) -> Answer {
        let is_azure = self.provider == Provider::Azure;
        let found = self
            .objects
            .iter()
            .filter(|(key, _)| key.starts_with(prefix));
        let found = found.map(|(key, bytes)| {
            let size = bytes.len();
            let class = match (is_azure, self.archived.contains(key)) {
                (true, true) => "Archive",
                (true, false) => "Hot",
                _ if self.hides_archive => "INTELLIGENT_TIERING",
                (false, true) => "DEEP_ARCHIVE",
                (false, false) => "STANDARD",
            };
            if is_azure {
                return format!(
                    "<Blob><Name>{key}</Name><Properties><Last-Modified>{LONG_AGO}</Last-Modified>\
                    <Content-Length>{size}</Content-Length><Content-Type>application/octet-stream</Content-Type>\
                    <AccessTier>{class}</AccessTier></Properties></Blob>"
                );
            }
            format!(
                "<Contents><Key>{key}</Key><Size>{size}</Size><LastModified>2020-01-01T00:00:00.000Z</LastModified>\
                <StorageClass>{class}</StorageClass></Contents>"
            )
        });
        let found: String = found.collect();
        xml(if is_azure {
            format!("<EnumerationResults><Blobs>{found}</Blobs></EnumerationResults>")
        } else {
            format!("<ListBucketResult>{found}</ListBucketResult>")
        })
    }

    fn put(&mut self, request: &Request) -> Answer {
        if request.headers.contains_key("if-none-match") {
            match (self.provider, self.objects.contains_key(&request.key)) {
                (Provider::Backblaze, _) => return error((501, "NotImplemented", "")),
                (Provider::Amazon, true) => return error((412, "PreconditionFailed", "")),
                (Provider::Azure, true) => return error((409, "BlobAlreadyExists", "")),
                _ => {}
            }
        }
        self.objects
            .insert(request.key.clone(), request.body.clone());
        let kind = ["x-ms-blob-content-type", "content-type"]
            .iter()
            .find_map(|name| request.headers.get(*name));
        self.types
            .extend(kind.map(|kind| (request.key.clone(), kind.clone())));
        let has_version = self.keeps_deleted && self.provider != Provider::Azure;
        let version = if has_version || self.sends_version_ids {
            "x-amz-version-id: 1\r\n"
        } else {
            ""
        };
        (200, format!("etag: \"1\"\r\n{version}"), Vec::new())
    }

    fn read(&self, request: &Request) -> Answer {
        let is_azure = self.provider == Provider::Azure;
        let earlier = request
            .query
            .get("versionId")
            .and(self.deleted.get(&request.key));
        let Some(bytes) = self.objects.get(&request.key).or(earlier) else {
            return error((
                404,
                if is_azure {
                    "BlobNotFound"
                } else {
                    "NoSuchKey"
                },
                "",
            ));
        };
        let mut headers = format!("etag: \"1\"\r\nlast-modified: {LONG_AGO}\r\n");
        if let Some(kind) = self.types.get(&request.key) {
            headers += &format!("content-type: {kind}\r\n");
        }
        if self.archived.contains(&request.key) {
            headers += match request.kind {
                "GET" if is_azure => return error((409, "BlobArchived", "")),
                "GET" => return error((403, "InvalidObjectState", "")),
                _ if is_azure => "x-ms-access-tier: Archive\r\n",
                _ if self.hides_archive => "x-amz-archive-status: ARCHIVE_ACCESS\r\n",
                _ => "x-amz-storage-class: DEEP_ARCHIVE\r\n",
            };
        }
        let Some(range) = request.headers.get("range") else {
            return (200, headers, bytes.clone());
        };
        let (first, last) = range["bytes=".len()..].split_once('-').unwrap();
        let first: usize = first.parse().unwrap();
        let last = last.parse().unwrap_or(usize::MAX).min(bytes.len() - 1);
        headers += &format!("content-range: bytes {first}-{last}/{}\r\n", bytes.len());
        (206, headers, bytes[first..=last].to_vec())
    }

    fn delete_in_batch(&mut self, key: &str, refusal: Option<Refusal>) -> Answer {
        let inner = match refusal {
            Some((status, code, text)) => format!("{status} {text}\r\nx-ms-error-code: {code}"),
            None if self.objects.remove(key).is_none() => {
                "404 The specified blob does not exist.\r\nx-ms-error-code: BlobNotFound".to_owned()
            }
            None => format!(
                "202 Accepted\r\nx-ms-delete-type-permanent: {}",
                !self.keeps_deleted
            ),
        };
        let body = format!(
            "--batchresponse_1\r\nContent-Type: application/http\r\nContent-ID: 0\r\n\r\n\
            HTTP/1.1 {inner}\r\nx-ms-request-id: 1\r\n\r\n\r\n--batchresponse_1--\r\n"
        );
        let headers = "content-type: multipart/mixed; boundary=batchresponse_1\r\n";
        (202, headers.to_owned(), body.into())
    }

    /// S3's requests for uploads in parts.
    fn upload(&mut self, request: &Request) -> Answer {
        let key = request.key.clone();
        let Some(id) = request.query.get("uploadId") else {
            if request.kind == "LIST" {
                let found = self.uploads.iter();
                let found = found.filter(|(_, one)| one.key.starts_with(&request.query["prefix"]));
                let found = found.map(|(id, Upload { key, began, .. })| {
                    format!("<Upload><Key>{key}</Key><UploadId>{id}</UploadId><Initiated>{began}</Initiated></Upload>")
                });
                let found: String = found.collect();
                return xml(format!(
                    "<ListMultipartUploadsResult>{found}</ListMultipartUploadsResult>"
                ));
            }
            let id = self.log.len().to_string();
            let began = JUST_NOW;
            let parts = BTreeMap::new();
            self.uploads
                .insert(id.clone(), Upload { key, began, parts });
            return xml(format!(
                "<InitiateMultipartUploadResult><UploadId>{id}</UploadId></InitiateMultipartUploadResult>"
            ));
        };
        let Some(mut upload) = self.uploads.remove(id) else {
            return error((404, "NoSuchUpload", ""));
        };
        if let Some(number) = request.query.get("partNumber") {
            upload
                .parts
                .insert(number.parse().unwrap(), request.body.clone());
            self.uploads.insert(id.clone(), upload);
            return (200, "etag: \"1\"\r\n".to_owned(), Vec::new());
        }
        if request.kind == "DELETE" {
            return (204, String::new(), Vec::new());
        }
        self.objects
            .insert(key, upload.parts.into_values().flatten().collect());
        xml(
            "<CompleteMultipartUploadResult><ETag>\"1\"</ETag></CompleteMultipartUploadResult>"
                .to_owned(),
        )
    }
}

/// The beginning of an upload that is not old at any time of a story.
pub const JUST_NOW: &str = "2999-01-01T00:00:00.000Z";
