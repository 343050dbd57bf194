//! Opens a link in a cloud without a browser and without credentials. It follows `docs/reference/exports.md`, and
//! shares no code with the product.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use serde_json::Value;

use crate::house;
use crate::http::Client;

const CHUNK_BYTES: usize = (1 << 20) + 16;

/// Somebody who has opened a link. They keep its list, also after the page is gone.
pub struct LinkVisitor {
    key: LessSafeKey,
    /// The title, and the photos with their signed addresses.
    pub list: Value,
}

/// The status and the body that anybody gets at an address.
///
/// # Panics
/// Nothing answers there.
#[must_use]
pub fn fetch(url: &str) -> (u16, Vec<u8>) {
    let config = ureq::Agent::config_builder().http_status_as_error(false);
    let mut answer = config
        .build()
        .new_agent()
        .get(url)
        .call()
        .expect("an answer");
    let body = answer
        .body_mut()
        .with_config()
        .limit(u64::MAX)
        .read_to_vec();
    (answer.status().as_u16(), body.expect("its body"))
}

/// Makes a link to an album or to photos, and returns its upload after that has ended.
///
/// # Errors
/// The problem with which the PC refuses.
pub fn upload_link(client: &Client, showing: &Value) -> Result<Value, Value> {
    let begun = client.send("POST", "/api/v1/cloud-links", showing);
    if begun.status != 202 {
        return Err(begun.json());
    }
    house::settle();
    let uploads = client.get("/api/v1/links").json()["cloud"]["uploads"].take();
    let mut uploads = uploads.as_array().into_iter().flatten();
    Ok(uploads
        .find(|upload| upload["id"] == begun.json()["id"])
        .cloned()
        .unwrap_or_default())
}

impl LinkVisitor {
    /// `None` if the cloud refuses the page.
    ///
    /// # Panics
    /// The link has no key, or its page has no list that the key opens.
    #[must_use]
    pub fn open(link: &str) -> Option<Self> {
        let (address, key) = link.split_once('#').expect("a key");
        let (200, page) = fetch(address) else {
            return None;
        };
        let key = UnboundKey::new(&AES_128_GCM, &hex::decode(key).expect("hex digits"));
        let key = LessSafeKey::new(key.expect("128 bits"));
        let page = String::from_utf8(page).expect("text");
        let list = page
            .rsplit_once("id=\"list\">")
            .and_then(|(_, rest)| rest.split('<').next());
        let list = decrypt(
            &key,
            0,
            &STANDARD.decode(list.expect("a list")).expect("base64"),
        );
        let list = serde_json::from_slice(&list).expect("JSON");
        Some(Self { key, list })
    }

    /// For each photo of the list, all that the cloud still gives of it: its details, its preview and its copy.
    #[must_use]
    pub fn photos(&self) -> Vec<Vec<u8>> {
        let files_of = |photo: &Value| {
            let first = 2 * photo["position"].as_u64().unwrap_or_default() + 1;
            let file =
                |(kind, number): (&str, u64)| match fetch(photo[kind].as_str().unwrap_or_default())
                {
                    (200, encrypted) => decrypt(&self.key, number, &encrypted),
                    _ => Vec::new(),
                };
            [("preview", first), ("copy", first + 1)].map(file).concat()
        };
        self.list["photos"]
            .as_array()
            .into_iter()
            .flatten()
            .map(files_of)
            .collect()
    }

    /// For each photo of the list, whether it can still be seen.
    #[must_use]
    pub fn sees(&self) -> Vec<bool> {
        self.photos()
            .iter()
            .map(|files| !files.is_empty())
            .collect()
    }
}

fn decrypt(key: &LessSafeKey, file: u64, encrypted: &[u8]) -> Vec<u8> {
    let open = |(number, chunk): (u64, &[u8])| {
        let nonce = [&file.to_be_bytes()[4..], &number.to_be_bytes()].concat();
        let nonce = Nonce::try_assume_unique_for_key(&nonce).expect("12 bytes");
        let mut chunk = chunk.to_vec();
        key.open_in_place(nonce, Aad::empty(), &mut chunk)
            .expect("the right key")
            .to_vec()
    };
    (0..)
        .zip(encrypted.chunks(CHUNK_BYTES))
        .flat_map(open)
        .collect()
}
