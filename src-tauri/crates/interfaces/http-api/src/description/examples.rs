//! An example for each request. A test sends them all.

use serde_json::{Value, json};

const PHOTO: &str = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
const OTHER_PHOTO: &str = "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752";
const DEVICE: &str = "5d41402abc4b2a76b9719d911017c592";

/// Adds examples to the body and to the required parameters.
pub(super) fn add(route: &str, operation: &mut Value) {
    let parameters = operation
        .get_mut("parameters")
        .and_then(Value::as_array_mut);
    let is_needed = |one: &&mut Value| one["required"] == true || route.ends_with("/proof");
    for declared in parameters.into_iter().flatten().filter(is_needed) {
        if let Some(example) = parameter(route, declared["name"].as_str().unwrap_or_default()) {
            declared["example"] = example;
        }
    }
    let content = operation
        .pointer_mut("/requestBody/content")
        .and_then(Value::as_object_mut);
    for media in content.into_iter().flat_map(|content| content.values_mut()) {
        let schema = media["schema"]["$ref"]
            .as_str()
            .and_then(|path| path.rsplit('/').next());
        if let Some(example) = schema.map_or(Some(json!("the bytes of a file")), body) {
            media["example"] = example;
        }
    }
}

fn parameter(route: &str, name: &str) -> Option<Value> {
    let collection = route.split('/').nth(3).unwrap_or_default();
    Some(match (name, collection) {
        ("id", "photos" | "visits" | "tv") => PHOTO.into(),
        ("link", _)
        | ("id", "imports" | "checks" | "downloads" | "exports" | "links" | "tv-shows") => {
            DEVICE[..16].into()
        }
        ("id", "face-groups") => "person:Anna".into(),
        ("id", _) => DEVICE.into(),
        ("name", "tokens") => "Photo frame".into(),
        ("name", "webhooks") => "home-assistant".into(),
        ("name", "streets") => "florence.pmtiles".into(),
        ("name", "visits") => "IMG_0001.JPG".into(),
        ("path", _) => "/srv/photos".into(),
        ("version", _) => "small".into(),
        ("x" | "y", _) => 22.into(),
        ("name", "own-places") => "Home".into(),
        ("name", "fields") => "Box".into(),
        ("name", _) => "Holidays".into(),
        ("height", _) if route.ends_with("/proof") => return None,
        ("height" | "from" | "Upload-Offset", _) => 0.into(),
        ("proposals", _) => DEVICE[..16].into(),
        ("month", _) => "2019-07".into(),
        ("area", _) => "4000,2000,6000,5000".into(),
        ("bbox", _) => "47,5,55,15".into(),
        ("zoom", _) => 6.into(),
        ("q", _) => "hol".into(),
        ("X-HTTP-Method-Override", _) => "DELETE".into(),
        ("Tus-Resumable", _) => "1.0.0".into(),
        ("Upload-Length", _) => 2_400_000.into(),
        _ => return None,
    })
}

fn body(schema: &str) -> Option<Value> {
    Some(match schema {
        "NewCloudLink" => json!({ "album": "Holidays" }),
        "LinkBucket" => json!({ "bucket": "s3://family-links" }),
        "NewTvShow" => json!({ "code": "481 207", "album": "Holidays" }),
        "NewLabel" => json!({ "name": "Holidays" }),
        "OwnPlaceBody" => json!({ "name": "Home", "position": [53.556, 9.805], "radius_m": 200 }),
        "LabelChange" => json!({ "name": "Summer holidays" }),
        "FaceDecision" => json!({ "action": "name", "groups": [DEVICE[..16]], "name": "Anna" }),
        "BirthdayChange" => json!({ "birthday": "2015-06-01" }),
        "RecognitionChange" => json!({ "text": true }),
        "TidyBody" => json!({"card": "trips", "answer": "accept"}),
        "KeepBody" => json!({ "keep": PHOTO, "others": [OTHER_PHOTO] }),
        "RecoverBody" => json!({ "household": "The Millers" }),
        "DeviceChange" => json!({ "name": "Kitchen", "placement": "recent:90" }),
        "ContinueAnyway" => json!({ "metered": true }),
        "TransfersChange" => json!({ "upload_limit": 1_250_000 }),
        "VersionChosen" => json!({ "choice": "use" }),
        "GoodFilesWanted" => {
            json!({ "folder": "/home/parent/Pictures", "to": "/home/parent/Good files" })
        }
        "DamageDismissed" => json!({ "folder": "/home/parent/Pictures" }),
        "HeldAnswer" => json!({ "ids": [&DEVICE[..16]], "apply": true }),
        "ShiftBody" => json!({ "query": "camera:nikon taken:2019-07", "seconds": -3600 }),
        "RotateBody" => json!({ "query": "taken:1965", "degrees": 90 }),
        "AlbumChange" => json!({ "order": "newest", "folder": "Travel" }),
        "ReorderBody" => json!({ "ids": [PHOTO], "before": OTHER_PHOTO }),
        "NewLinkBody" => json!({ "album": "Holidays", "expires": "30d", "uploads": true }),
        "PhonesChange" => json!({ "allowed": false }),
        "NewPhone" => json!({ "name": "Kitchen tablet" }),
        "PhotoIds" => json!({ "ids": [PHOTO] }),
        "NewUpdatedFolder" => json!({ "path": "/srv/photos" }),
        "DeletedFilesAnswer" => json!({ "ids": [PHOTO], "trash": false }),
        "NewWatched" => json!({ "path": "/srv/photos", "albums": ["Scans"] }),
        "FolderChoice" | "FolderDestination" => json!({ "path": "/srv/photos" }),
        "FolderGivenUp" => json!({ "deleted": false }),
        "NewVisit" => json!({ "secret": DEVICE }),
        "EditsBody" => {
            json!({ "query": "taken:2019-07", "change": { "add_albums": ["Holidays"] } })
        }
        "ChangeBody" => json!({ "add_tags": ["Beach"], "rating": 4 }),
        "ExportBody" => {
            json!({ "query": "album:Holidays", "to": "/media/usb/Holidays", "sidecars": true })
        }
        "NewDownload" => json!({ "ids": [PHOTO], "name": "Holidays" }),
        "FieldBody" => json!({ "name": "Box", "type": "number" }),
        "FieldChange" => json!({ "type": "choice", "choices": ["Attic", "Cellar"] }),
        "HouseholdChange" => json!({ "scrub_every": "14d" }),
        "BackupLocation" => json!({ "bucket": "/media/usb/Family backup" }),
        "SettingChoice" => json!({ "edit": format!("{DEVICE}-1-7") }),
        "LateChangesAnswer" => json!({ "accept": true }),
        "SavedKey" => json!({ "recovery_key": "kinfolio-key1…" }),
        "RecoveryKeyFile" => json!({ "path": "/media/usb/recovery-key.txt" }),
        "ImportBody" => json!({ "paths": ["/media/card/DCIM"], "albums": ["Holidays"] }),
        "InvitationBody" => json!({ "for_minutes": 15 }),
        "StreetServerChange" => json!({ "agreed": false }),
        "LetIn" => json!({ "check_words": "river-apple-stone" }),
        "NamesBody" => json!({ "names": ["IMG_0001.JPG"] }),
        "ListBody" => json!({ "query": "taken:2019" }),
        "CheckBody" => json!({ "paths": ["/media/anna/CARD"] }),
        "FileListBody" => json!({ "jobs": ["0123456789abcdef"], "list": "left_out" }),
        "PurgeBody" => json!({ "ids": [PHOTO] }),
        "SavedSearch" => json!({ "name": "Holidays", "query": "tag:Beach rating:>3" }),
        "SessionBody" => json!({ "password": "four words are enough" }),
        "UploadPaths" => json!({ "paths": ["2019/IMG_0001.JPG", "2019/IMG_0001.JPG.xmp"] }),
        "UploadedIds" => json!({ "ids": [PHOTO] }),
        "UploadForm" => json!({ "file": "the bytes of a file" }),
        "NewToken" => json!({ "name": "Photo frame", "scope": "read", "expires": "90d" }),
        "HiddenKey" => json!({ "key": PHOTO }),
        "NewPassword" | "UnlockBody" => json!({ "password": "four words are enough" }),
        "NewSignInCode" => json!({ "address": "https://192.168.1.5:8787" }),
        "NewWebhook" => {
            json!({ "name": "home-assistant", "url": "http://localhost:8123/api/webhook/photos" })
        }
        _ => return None,
    })
}
