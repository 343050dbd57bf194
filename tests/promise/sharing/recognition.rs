//! Recognition finds dogs and cats, and so decides what is in the smart album *Dogs*.
//!
//! A story has no models, so it writes their results into a device's file of findings. From there on all is real: the
//! device reads that file, other devices copy it, and searches use it.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use harness::house;
use harness::library::Household;
use harness::pictures::put;
use harness::prng::Prng;

use super::{SharingFamily, Visibility, wait};
use crate::folders::one_of;

/// The file begins with its generation, and each record with its length and checksum.
const HEAD_BYTES: usize = 8;

fn findings_of(device: &Household) -> PathBuf {
    device.root().join("recognised/findings")
}

/// Stores that a file shows a thing. The device must be off. Of two results for a file, the higher `attempt` counts.
pub(super) fn add_finding(device: &Household, id: &str, thing: &str, attempt: usize) {
    let attempt = u8::try_from(attempt).ok().filter(|one| *one < 128).unwrap();
    // A `Record` of the recognition's store, in postcard.
    let record = [
        &hex::decode(id).unwrap()[..],
        // The job for things, and a model.
        &[1],
        b"made up.",
        // No turns, the attempt, and when and where it was made.
        &[0, attempt, 0],
        &[0; 16],
        // No faces, and one thing.
        &[0, 1, u8::try_from(thing.len()).unwrap()],
        thing.as_bytes(),
        // An embedding of one value, and no text.
        &[1, 1, 127, 0],
    ]
    .concat();
    let path = findings_of(device);
    let mut log = fs::read(&path).unwrap_or_else(|_| vec![1; HEAD_BYTES]);
    log.extend(u32::try_from(record.len()).unwrap().to_le_bytes());
    log.extend(crc32c::crc32c(&record).to_le_bytes());
    log.extend(record);
    put(&path, &log);
}

impl SharingFamily {
    /// The files of which the PC has findings.
    pub(super) fn analysed(&self) -> BTreeSet<String> {
        let log = fs::read(findings_of(&self.home)).unwrap_or_default();
        let mut rest = log.get(HEAD_BYTES..).unwrap_or_default();
        let mut ids = BTreeSet::new();
        while let Some((length, _)) = rest.split_first_chunk() {
            let frame = rest.split_off(..HEAD_BYTES + u32::from_le_bytes(*length) as usize);
            ids.insert(hex::encode(&frame.unwrap()[HEAD_BYTES..][..32]));
        }
        ids
    }

    /// The files of the photos that have no findings, because another program has changed them or the PC is restored.
    /// Such a photo is missing from `thing:dog` for now, but nobody has taken it away.
    pub(super) fn waiting_for_recognition(&self) -> BTreeSet<String> {
        let analysed = self.analysed();
        let is_waiting = |id: &&String| {
            let current = self
                .current(id)
                .filter(|current| !analysed.contains(current));
            let record = current.and_then(|current| self.record(&current));
            record.is_some_and(|record| record["trashed"] == false)
        };
        let pictures = self.pictures.iter();
        let shown = pictures.filter(|picture| picture.place == Visibility::Shown);
        let files = shown.flat_map(super::Picture::files);
        files.filter(is_waiting).cloned().collect()
    }

    /// The NAS analyses a photo if it is on, and otherwise the PC. A later result may differ, as after a turn.
    pub(super) fn recognise(&mut self, picture: usize, prng: &mut Prng) -> Option<String> {
        let thing = one_of(prng, ["dog", "dog", "cat"])?;
        let (file, id) = one_of(prng, self.pictures[picture].files().enumerate())?;
        let id = self.current(id)?;
        (self.record(&id)?["purged"] != true).then_some(())?;
        let attempt = self.number();
        let others = self.others.as_mut();
        if let Some(others) = others.filter(|others| others.nas_node.is_some()) {
            house::switch_off(others.nas_node.take()?);
            add_finding(&others.nas, &id, thing, attempt);
            others.nas_node = Some(others.nas.serve());
        } else {
            self.switch_off_pc();
            add_finding(&self.home, &id, thing, attempt);
            self.node = Some(self.home.serve());
        }
        wait();
        let things = self.record(&id)?["things"].to_string();
        assert!(things.contains(thing), "the PC has {things} for a {thing}");
        Some(format!(
            "recognition finds a {thing} in file {file} of picture {picture}"
        ))
    }
}
