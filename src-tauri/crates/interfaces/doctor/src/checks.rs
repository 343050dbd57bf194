//! The checks of the doctor. Each goes the way that the app goes, with files that it makes itself.

use std::fs;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_catalog::{Adjustments, FileHash};
use kinfolio_common::{files, platform};
use kinfolio_core::folder::layout::Layout;
use kinfolio_environment::power;
use kinfolio_ingest::import;
use kinfolio_library::videos::{self, Playable};
use kinfolio_library::{Library, pictures};
use kinfolio_node::{Admission, Role, inviters_among};
use kinfolio_pixels::ffmpeg::encoder::{self, Encoder};
use kinfolio_samples::SampleOptions;
use kinfolio_stores::PreviewSize;
use kinfolio_vision::{Job, Models, VisionError};
use tokio::task::spawn_blocking;

use crate::{Outcome, Tried};

/// A red picture of 128 × 96 pixels, from `heif-enc`.
const HEIC: &[u8] = include_bytes!("sample.heic");

pub(crate) async fn previews(library: &Library, folder: &Path) -> Tried {
    for (name, bytes) in [("sample.jpg", jpeg()?), ("sample.heic", HEIC.to_vec())] {
        fs::write(folder.join(name), bytes)?;
        let imported = import_with_preview(library, folder.join(name)).await;
        imported.map_err(|error| format!("{name}: {error}"))?;
    }
    Ok((
        Outcome::Works,
        "a JPEG and a HEIC photo were imported, and have previews".to_owned(),
    ))
}

pub(crate) async fn video(library: &Library, folder: &Path) -> Tried {
    if kinfolio_pixels::ffmpeg::find().is_err() {
        return Ok((
            Outcome::Limited,
            "ffmpeg is missing, so videos have no previews and are not converted".to_owned(),
        ));
    }
    let about = encoder::output(&["-version"])
        .await
        .ok_or("ffmpeg cannot be started")?;
    let version = about.split_whitespace().nth(2).unwrap_or("unknown");
    // No browser plays this format of old cameras, and every ffmpeg can write it.
    let path = folder.join("sample.avi");
    let to = format!("file:{}", path.display());
    let making = [
        "-f",
        "lavfi",
        "-i",
        "testsrc=s=320x240:d=1",
        "-c:v",
        "mjpeg",
        &to,
    ];
    encoder::output(&making)
        .await
        .ok_or_else(|| format!("ffmpeg {version} cannot write a test video"))?;
    let id = import_with_preview(library, path).await?;
    if let Playable::Converting(conversion) = videos::playable(library.videos(), id).await? {
        conversion.ended().await;
    }
    let Playable::Ready { .. } = videos::playable(library.videos(), id).await? else {
        return Err(format!("ffmpeg {version} did not finish converting a video").into());
    };
    let encoder = Encoder::find().await.name();
    Ok((
        Outcome::Works,
        format!("ffmpeg {version} made a preview of a video, and converted it with {encoder}"),
    ))
}

pub(crate) async fn models(layout: &Layout) -> Tried {
    let models = Models::new(kinfolio_recognition::model_folders(layout));
    let picture = jpeg()?;
    let try_each = move || {
        Job::ALL.map(|job| {
            let analysed = models.analyse(job, &picture);
            models.unload();
            match analysed {
                Ok(_) => (Outcome::Works, format!("{job:?}: works")),
                Err(error @ (VisionError::NoModel | VisionError::NoRuntime)) => {
                    (Outcome::Limited, format!("{job:?}: {error}"))
                }
                Err(error) => (Outcome::Failed, format!("{job:?}: {error}")),
            }
        })
    };
    let (outcomes, details): (Vec<_>, Vec<_>) = spawn_blocking(try_each).await?.into_iter().unzip();
    Ok((
        outcomes.into_iter().max().unwrap_or(Outcome::Works),
        details.join("; "),
    ))
}

/// Kinfolio recognises a disk by its id when the disk gets another drive letter.
pub(crate) async fn disks(library: &Path) -> Tried {
    let library = std::path::absolute(library)?;
    let look = move || {
        let disks = kinfolio_environment::connected_disks();
        let with_id = disks.iter().filter(|disk| disk.id.is_some()).count();
        let folder = library
            .ancestors()
            .find(|folder| folder.exists())
            .unwrap_or(&library);
        let (outcome, own) = match platform::disk_of(folder)?.id {
            Some(_) => (Outcome::Works, "has one"),
            None => (Outcome::Limited, "has none"),
        };
        Ok((
            outcome,
            format!(
                "{with_id} of {} disks tell their ids; the library's disk {own}",
                disks.len()
            ),
        ))
    };
    spawn_blocking(look).await?
}

/// Every file of a library is written under another name first, and then renamed.
pub(crate) async fn renaming(folder: &Path) -> Tried {
    let (before, after) = (folder.join("Zoë"), folder.join("Zoë renamed"));
    let rename = move || {
        fs::create_dir(&before)?;
        for content in ["first", "second"] {
            files::replace_durably(&before.join("file"), content.as_bytes())?;
        }
        files::rename(&before, &after)?;
        if fs::read(after.join("file"))? != b"second" {
            return Err("a file that was replaced has its old content".into());
        }
        let case = if after.join("FILE").exists() {
            "ignore"
        } else {
            "keep"
        };
        let links = if fs::hard_link(after.join("file"), after.join("link")).is_ok() {
            "work"
        } else {
            "do not work"
        };
        files::remove_dir_all(&after)?;
        let detail = format!(
            "a file was replaced and a folder renamed; names {case} letter case; hard links {links}"
        );
        Ok((Outcome::Works, detail))
    };
    spawn_blocking(rename).await?
}

/// Connects to the temporary library as a new PC would. A firewall does not apply to loopback, so this cannot see one.
pub(crate) async fn network(library: &Library) -> Tried {
    let node = library.core().node();
    let invitation = node.invite(Role::Voter, Admission::AtOnce, Duration::from_mins(1))?;
    node.offer_nearby(invitation.id());
    let answered = inviters_among(vec![invitation.contact()]).await?;
    node.withdraw(invitation.id())?;
    if answered.is_empty() {
        return Err("an encrypted connection within this computer failed".into());
    }
    let interfaces = if_addrs::get_if_addrs()?.into_iter();
    let addresses = interfaces
        .filter(|one| !one.is_loopback())
        .map(|one| one.ip());
    let (v4, v6): (Vec<_>, Vec<_>) = addresses.partition(IpAddr::is_ipv4);
    let outcome = if v4.is_empty() && v6.is_empty() {
        Outcome::Limited
    } else {
        Outcome::Works
    };
    let (v4, v6) = (v4.len(), v6.len());
    Ok((
        outcome,
        format!(
            "an encrypted connection within this computer works; it has {v4} IPv4 and {v6} IPv6 addresses"
        ),
    ))
}

pub(crate) async fn power() -> Tried {
    let now = power::conditions()
        .wait_for(Option::is_some)
        .await?
        .unwrap_or_default();
    let supply = if now.on_battery {
        "on the battery"
    } else {
        "on mains power"
    };
    let network = if now.metered {
        "metered"
    } else {
        "not metered"
    };
    let (outcome, awake) = match spawn_blocking(power::stay_awake).await? {
        Ok(_released) => (Outcome::Works, "the system agrees to stay awake".to_owned()),
        Err(reason) => (
            Outcome::Limited,
            format!("the system refuses to stay awake ({reason})"),
        ),
    };
    Ok((
        outcome,
        format!("{awake}; it runs {supply}; the network is {network}"),
    ))
}

fn jpeg() -> Tried<Vec<u8>> {
    let small = SampleOptions {
        pixels: 640 * 480,
        ..SampleOptions::new(1, 1)
    };
    Ok(kinfolio_samples::photo(0, &small)?.1)
}

async fn import_with_preview(library: &Library, file: PathBuf) -> Tried<FileHash> {
    let request = import::Request {
        paths: vec![file],
        ..import::Request::default()
    };
    let job = import::start(library.ingest(), request).await?;
    let job = import::ended(library.ingest(), job.id).await?;
    let Some(&id) = job.ids.first() else {
        return Err(job
            .error
            .unwrap_or_else(|| "the import has rejected it".to_owned())
            .into());
    };
    pictures::preview(library, id, PreviewSize::Small, Adjustments::default()).await?;
    Ok(id)
}
