//! What may happen in a household, and the plan that a seed makes of it.

use harness::prng::Prng;

/// Something that people, or chance, do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// New pictures are imported.
    Import,
    /// A picture is imported that the household knows.
    Again,
    /// The same, where the stored original is damaged.
    AgainOverDamage,
    /// New pictures are imported from a folder; the device is killed meanwhile, and may find the
    /// folder absent afterwards.
    Card,
    /// Something is said of a photo.
    Edit,
    /// A photo goes to the trash.
    Trash,
    /// A photo is taken out of the trash.
    Rescue,
    /// A photo in the trash is purged.
    Purge,
    /// One device takes a photo out of the trash, another purges it, and neither knows of the other.
    Quarrel,
    /// A device takes back what it did last.
    Undo,
    /// An original is asked for.
    Look,
    /// A device is to keep no originals.
    Drop,
    /// A device is to keep all originals.
    Keep,
    /// The household gets a backup.
    Backup,
    /// The backup's disk is taken away; an empty folder stays.
    Unplug,
    /// The backup's disk is there again.
    Plug,
    /// A device is switched off.
    Off,
    /// A device is switched on.
    On,
    /// A device is switched off, short commands work on its library, and it changes a photo as soon as it is on again.
    Restart,
    /// Those that are on are switched off, and the others on: neither knows what the other does.
    Swap,
    /// A device loses its power.
    Kill,
    /// The second device starts again behind a firewall, so that only it can dial.
    Firewall,
    /// A device loses its power in the middle of work, and is switched on again.
    KillAtWork,
    /// A stored original is damaged, of which there is another copy.
    Damage,
    /// The library of a device is copied to another folder.
    Copy,
    /// The copy of a library is put in its place.
    PutBack,
    /// A device joins.
    Join,
    /// A device is removed and thrown away.
    Remove,
    /// The devices take turns with the backup, and are never on together.
    Turns,
    /// A device is destroyed, and removed as gone for good.
    Gone,
    /// The same, and its last changes are found in the backup afterwards.
    Late,
    /// All devices are lost as they are; one is made from the backup.
    Burn,
    /// All devices are on and come to agree.
    Settle,
    /// A new picture comes in this way.
    Arrive(Way),
    /// One device imports a picture, it also comes in this way, and the import is undone.
    DeliverAndUndo(Way),
    /// Somebody works on a photo.
    Work(Work),
    /// Somebody works on one file of a photo, and another device purges all its files without knowing of that.
    Race(Work),
    /// A copy of a photo of several files is kept as the best.
    KeepBest,
    /// A folder is imported, and the proposals for it are accepted.
    TidyUp,
    /// A picture is left in place, and this happens to its file.
    InPlace(Fate),
    /// Another program writes into the file of a photo, on two devices that are apart.
    ChangedElsewhere,
    /// Something saves over the file of a photo that is backed up, on two devices that are apart.
    SavedOver(Saver),
    /// A tag is made and renamed, and a place is named.
    Rename,
    /// A device repeats what it has taken back.
    Redo,
    /// A device joins without a vote.
    Observe,
    /// A second disk is filled in the place of the backup's, and put away.
    SecondDisk,
    /// The backup gets another address.
    NewAddress,
    /// The recovery key is replaced, and only the new one is kept.
    NewKey,
    /// A device goes on alone although the others are only off.
    Recover,
    /// A spare PC tries the backup, and changes a photo there.
    SparePc,
    /// The only device is set back to an image of its disk.
    Image,
    /// Its library comes back from a system backup, and goes on before the backup is connected.
    SystemBackup,
    /// One file of the backup is lost or damaged.
    BadFile,
    /// This happens to the backup.
    Mishap(Mishap),
    /// All devices are lost, and this happens to the backup right after the restore.
    AfterRestore(Mishap),
    /// This happens to a family with folders in place. Such steps make histories of their own.
    Folders(Event),
    /// This happens to a family that shares albums. Such steps make histories of their own too.
    Sharing(Deed),
}

impl Kind {
    /// Whether it needs a mount, a model or a server, which only a system test has.
    pub fn needs_system(self) -> bool {
        matches!(
            self,
            Self::InPlace(Fate::Unplugged)
                | Self::Work(Work::Face)
                | Self::Race(Work::Face)
                | Self::Arrive(Way::ImmichServer)
                | Self::DeliverAndUndo(Way::ImmichServer)
        )
    }
}

/// Defines an enum with the list of its values, so that the plans have them all.
macro_rules! listed {
    ($(#[$doc:meta])* $name:ident: $($value:ident),+) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name { $($value),+ }

        impl $name {
            pub const ALL: &[Self] = &[$(Self::$value),+];
        }
    };
}

listed! {
    /// How a file comes in.
    Way: Folder, Archive, Watched, Form, WebDav, Tus, ImmichApp, ImmichServer, Guest, Program, Download,
        Zip, UploadedZip, Export, Catalogue, Scanner, Heic, WithoutKey, DroppedExport, DraggedFromPhotos
}

listed! {
    /// What somebody does to a photo.
    Work: Describe, Field, Rotate, Shift, Separate, Sidecar, Cover, Reorder, Face, UndoTrash, Hide, Title
}

listed! {
    /// What happens to a file in place.
    Fate: Moved, Changed, Deleted, Unplugged
}

listed! {
    /// What happens to a backup.
    Mishap: Erased, FirstBranchLost, LedgerFilesLost, NewDisk
}

listed! {
    /// What changes the picture in a file.
    Saver: Editor, Rot, Ransomware
}

listed! {
    /// What happens to a family with folders in place.
    Event: NewFolder, NewPhotos, DeleteFile, MoveFolder, MovePart, Unplug, Plug, Swap, Clone, LoseDisk, MoveBackup,
        ReplacePc, Answer, Off, Kill, On, Months
}

listed! {
    /// What happens to a family that shares albums.
    Deed: Import, Edit, EditByScript, Undo, Redo, MergeAlbums, Purge, ImportAgain, ChangeFile, SendCopy, Link, Revoke,
        AnswerHeld, Restart, Theft, ThiefWorks, FinishRemoval, FillDrawer, RestoreFromDrawer, ImportTakeout,
        Recognise, EditApart, ShareOnSparePc, TakeAwayAndBack
}

/// The seeds from this one on make histories of a family that shares albums.
pub const FIRST_SHARING_SEED: u64 = 2 * FIRST_FOLDER_SEED;

/// The kinds of those histories, each with how often it happens.
pub fn sharing_kinds() -> Vec<(Kind, u64)> {
    let weight = |deed| match deed {
        Deed::Edit => 12,
        Deed::ChangeFile | Deed::SendCopy | Deed::ThiefWorks => 6,
        Deed::EditByScript | Deed::AnswerHeld | Deed::Recognise => 6,
        Deed::MergeAlbums | Deed::Revoke | Deed::Restart | Deed::FinishRemoval => 1,
        Deed::FillDrawer | Deed::RestoreFromDrawer | Deed::ShareOnSparePc => 1,
        _ => 3,
    };
    let weighted = |&deed| (Kind::Sharing(deed), weight(deed));
    Deed::ALL.iter().map(weighted).collect()
}

/// The seeds from this one on make histories of a family with folders in place.
pub const FIRST_FOLDER_SEED: u64 = 1 << 32;

/// The kinds of those histories, each with how often it happens.
pub fn folder_kinds() -> Vec<(Kind, u64)> {
    let weight = |event| match event {
        Event::NewPhotos | Event::Plug | Event::Answer | Event::On => 6,
        Event::NewFolder | Event::LoseDisk | Event::ReplacePc | Event::Kill => 2,
        _ => 3,
    };
    let weighted = |&event| (Kind::Folders(event), weight(event));
    Event::ALL.iter().map(weighted).collect()
}

/// All other kinds, each with how often it happens.
pub fn all_kinds() -> Vec<(Kind, u64)> {
    let ways = Way::ALL
        .iter()
        .flat_map(|&way| [(Kind::Arrive(way), 2), (Kind::DeliverAndUndo(way), 1)]);
    let work = Work::ALL
        .iter()
        .flat_map(|&work| [(Kind::Work(work), 2), (Kind::Race(work), 1)]);
    let mishaps = Mishap::ALL
        .iter()
        .flat_map(|&mishap| [(Kind::Mishap(mishap), 2), (Kind::AfterRestore(mishap), 2)]);
    let others = [
        Kind::KeepBest,
        Kind::TidyUp,
        Kind::ChangedElsewhere,
        Kind::Rename,
        Kind::Redo,
        Kind::Observe,
        Kind::SecondDisk,
        Kind::NewAddress,
        Kind::NewKey,
        Kind::Recover,
        Kind::SparePc,
        Kind::Image,
        Kind::SystemBackup,
        Kind::BadFile,
    ];
    KINDS
        .into_iter()
        .chain(ways)
        .chain(work)
        .chain(mishaps)
        .chain(Fate::ALL.iter().map(|&fate| (Kind::InPlace(fate), 1)))
        .chain(Saver::ALL.iter().map(|&saver| (Kind::SavedOver(saver), 1)))
        .chain(others.map(|kind| (kind, 2)))
        .chain([(Kind::Restart, 6)])
        .collect()
}

/// The basic kinds, and how often each happens. Seeds below 100 have no others, so that new kinds leave them as they
/// are.
const KINDS: [(Kind, u64); 32] = [
    (Kind::Import, 10),
    (Kind::Again, 5),
    (Kind::AgainOverDamage, 3),
    (Kind::Card, 3),
    (Kind::Edit, 18),
    (Kind::Trash, 9),
    (Kind::Rescue, 5),
    (Kind::Purge, 8),
    (Kind::Quarrel, 3),
    (Kind::Undo, 6),
    (Kind::Look, 5),
    (Kind::Drop, 5),
    (Kind::Keep, 3),
    (Kind::Backup, 5),
    (Kind::Unplug, 4),
    (Kind::Plug, 5),
    (Kind::Off, 7),
    (Kind::On, 9),
    (Kind::Swap, 10),
    (Kind::Kill, 4),
    (Kind::KillAtWork, 4),
    (Kind::Damage, 5),
    (Kind::Copy, 3),
    (Kind::PutBack, 4),
    (Kind::Join, 2),
    (Kind::Remove, 2),
    (Kind::Burn, 2),
    (Kind::Settle, 3),
    (Kind::Turns, 6),
    (Kind::Gone, 2),
    (Kind::Late, 2),
    (Kind::Firewall, 5),
];

/// One step of a plan.
#[derive(Clone, Copy, Debug)]
pub struct PlannedStep {
    /// Its place in the plan, from 1 on.
    pub number: usize,
    /// What happens.
    pub kind: Kind,
    /// Decides where, and to what: the same, as far as it can be, where other steps are left out.
    pub roll: u64,
    /// Decides which photo: for half of the steps of a seed the same.
    pub photo: u64,
}

/// The first `count` steps of this seed. Each seed does without half of the kinds, so that the others meet.
pub fn plan(seed: u64, count: usize) -> Vec<PlannedStep> {
    let mut prng = Prng::new(seed);
    let mut kinds = match seed {
        ..100 => KINDS.to_vec(),
        100..FIRST_FOLDER_SEED => all_kinds(),
        FIRST_FOLDER_SEED..FIRST_SHARING_SEED => folder_kinds(),
        FIRST_SHARING_SEED.. => sharing_kinds(),
    };
    kinds.retain(|(kind, _)| {
        let always = matches!(
            kind,
            Kind::Import
                | Kind::Edit
                | Kind::On
                | Kind::Folders(Event::NewPhotos | Event::Plug | Event::On | Event::Answer)
                | Kind::Sharing(Deed::Edit | Deed::Link | Deed::ThiefWorks)
        );
        // The random numbers are drawn in any case, so that the others stay as they are.
        (prng.below(2) > 0) | always
    });
    let all: u64 = kinds.iter().map(|(_, weight)| weight).sum();
    let often = prng.below(u64::MAX);
    let steps = (1..=count).map(|number| {
        let mut at = prng.below(all);
        let mut drawn = kinds.iter().filter(|(_, weight)| {
            let here = at < *weight;
            at = at.saturating_sub(*weight);
            here
        });
        let kind = drawn.next().expect("a kind").0;
        let roll = prng.below(u64::MAX);
        let other = prng.below(u64::MAX);
        PlannedStep {
            number,
            kind,
            roll,
            photo: if roll.is_multiple_of(2) { often } else { other },
        }
    });
    steps.collect()
}

/// One of these numbers. Where others are added or left out, it mostly stays the same one.
pub fn choose(roll: u64, among: impl IntoIterator<Item = usize>) -> Option<usize> {
    among.into_iter().min_by_key(|&number| {
        let salt = (number as u64 + 1).wrapping_mul(0xd134_2543_de82_ef95);
        Prng::new(roll ^ salt).below(u64::MAX)
    })
}
