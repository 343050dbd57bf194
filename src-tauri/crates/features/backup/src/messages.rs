//! Messages about problems of the backup, and about what a restore leaves out.

pub use kinfolio_backup_branches::messages as of_branches;
use kinfolio_messages::{Message, MessageText};
use kinfolio_node::BundleError;

kinfolio_messages::messages! {
    REMOVED = "backup.device_removed", "this device was removed, so it no longer uses the household's backup";
    HISTORY_LEFT_OUT = "backup.history_left_out", "a restore from this backup would leave out this device's photos and changes, because another PC has replaced the recovery key or removed this device. So the backup is no copy of them. Join that PC again, or choose another backup here";
    ORIGINALS_LOST = "backup.originals_lost", "{count} originals that the household had stored are missing in the backup {bucket}, for example {first}. Make sure that no person and no lifecycle rule deletes anything there. If you have another copy of them, import it";
    ONLY_IN_EARLIER = "backup.only_in_earlier", "the earlier backup {earlier} has the only copy of {count} of your originals, and they cannot be read there: connect it, so that they are copied to {bucket}";
    LOSS_ON_DISK = "backup.loss_on_disk", "{loss}. If you replaced the backup with an older copy, its originals are checked as well and stored again if they are missing. Leave the disk connected until nothing is waiting any more";
    BUNDLE_UNUSED = "backup.bundle_unused", "a file with changes from {name} in the backup {bucket} is not used, because {why}";
    BUNDLE_LEFT_OUT = "backup.bundle_left_out", "a file with changes from {name} in the backup was left out, because {why}";
    BUNDLE_DAMAGED = "backup.bundle_damaged", "it is damaged";
    BUNDLE_NEWER = "backup.bundle_newer", "a later version of Kinfolio wrote it";
    BUNDLE_FORGED = "backup.bundle_forged", "no device of this household signed it";
    BUNDLE_UNKNOWN = "backup.bundle_unknown", "it builds on changes of the household that this device does not have";
    UPDATE_HERE = "backup.update_here", "{why}: update Kinfolio on this device";
    IMPORT_AGAIN = "backup.import_again", "{why}: that device is removed, so import its last photos again from where they came";
    STORE_AGAIN = "backup.store_again", "{why}: switch that device on with the backup connected, so that it stores them again";
    EARLIER_MISSING = "backup.earlier_missing", "earlier changes are missing there: switch that device on with the backup connected";
    CHANGES_INCOMPLETE = "backup.changes_incomplete", "some changes from {name} build on earlier ones that the backup lacks, so photos or edits may be missing";
    BRANCH_LIST_LOST = "backup.branch_list_lost", "the file {file} of the backup, which lists a branch of the ledger, is missing or damaged";
    UNLISTED_SEGMENT = "backup.unlisted_segment", "the backup has a part of the ledger to which no other file leads";
    ACCESS_PAUSED = "backup.access_paused", "links and tokens are off, because what is missing may have hidden a photo or revoked one of them: hide again what must be hidden, then switch them on in the app or with `kinfolio resume-access`";
    UNRECORDED_DAMAGED = "backup.unrecorded_damaged", "the original {id} has no record, and is damaged in the backup";
    ONE_UNRECORDED = "backup.one_unrecorded", "1 original has no record in the backup: they are on the page Hidden, without their names and albums, because they may have been hidden";
    UNRECORDED = "backup.unrecorded", "{count} originals have no record in the backup: they are on the page Hidden, without their names and albums, because they may have been hidden";
    WAITING = "backup.changes_waiting", "{what}: start Kinfolio, and accept or dismiss them";
    LEFT_BY_REMOVED = "backup.left_by_removed", "the removed device {name} has left photos or changes in the backup";
    COULD_SHOW_MORE = "backup.could_show_more", "changes from {name} could unhide photos";
}

/// Fills a device's name into the `{name}` of `text`. For an unknown device, `name` is the English sentence of
/// `UNKNOWN_DEVICE`. That sentence is filled in as a message, so that the UI translates it too.
pub(crate) fn about_device(text: MessageText, name: &str) -> Message {
    if name == of_branches::UNKNOWN_DEVICE.sentence {
        text.with_part("name", of_branches::UNKNOWN_DEVICE)
    } else {
        text.with("name", name)
    }
}

/// Why a bundle is refused, as it follows the word "because".
pub(crate) fn why_refused(error: BundleError) -> MessageText {
    match error {
        BundleError::Damaged => BUNDLE_DAMAGED,
        BundleError::Newer => BUNDLE_NEWER,
        BundleError::Forged => BUNDLE_FORGED,
        BundleError::Unknown => BUNDLE_UNKNOWN,
    }
}
