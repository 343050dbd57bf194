//! Messages about the backup and the ledger in it.

kinfolio_messages::messages! {
    FULL = "backup.full", "the backup {bucket} is full: free some space there, or raise its quota";
    DENIED = "backup.denied", "the backup {bucket} does not permit this ({detail}): allow these credentials to read, write and list there";
    FAILED = "backup.failed", "the backup {bucket} failed ({detail}): try again later";
    SYSTEM_DENIES = "backup.system_denies", "the system denies access";
    NO_CODE = "backup.no_code", "no error code";
    NO_REASON = "backup.no_reason", "no reason was given";
    SEGMENT_DAMAGED = "backup.segment_damaged", "segment {number} of the ledger in the backup {bucket} is damaged: a device that has its blocks writes it again while Kinfolio runs there";
    SEGMENT_NEWER = "backup.segment_newer", "the ledger in the backup {bucket} needs a newer version of Kinfolio (segment {number}: {reason}): update Kinfolio on this device; nothing was changed";
    SEGMENT_LOST = "backup.segment_lost", "a part of the household's ledger is missing in the backup {bucket}: it was reset to an older state, or something in it was deleted. This device writes the missing part again. Make sure that no person and no lifecycle rule deletes anything there";
    OTHER_HOUSEHOLD = "backup.other_household", "the backup {bucket} holds the ledger of another household (segment {number}): use another address, or an empty folder in this one";
    SEGMENT_UNFIT = "backup.segment_unfit", "segment {number} of the ledger in the backup {bucket} was rejected: {reason}; either it was modified or there are two histories: keep the backup and this device's folder as they are, and compare with the household's other devices (`kinfolio verify`, `kinfolio devices`)";
    SEGMENT_GAP = "backup.segment_gap", "a part of the ledger in the backup {bucket} is missing or was replaced (segment {number} begins at block {found}, not {expected}): if the backup keeps older versions of its files, restore them";
    SEGMENT = "backup.segment", "segment {number} of the ledger in the backup";
    BRANCH_SEGMENT = "backup.branch_segment", "segment {number} of branch {branch} of the ledger in the backup";
    BLOCK_LOST = "backup.block_lost", "{segment} is missing or damaged, so the changes in block {first} are left out";
    BLOCKS_LOST = "backup.blocks_lost", "{segment} is missing or damaged, so the changes in blocks {first} to {last} are left out";
    END_LOST = "backup.end_lost", "{segment} is missing or damaged, so its changes from block {first} on are left out";
    FORGED = "backup.segment_forged", "{segment} has changes from block {first} on that no known device of this household signed, so they are left out";
    UNKNOWN_DEVICE = "backup.unknown_device", "an unknown device";
}
