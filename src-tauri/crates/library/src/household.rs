//! The household's devices: list, invite, rename and remove them.

pub mod network;
mod recovery;
pub mod removal;
mod settings;
pub mod theft;
mod voter;

use std::cmp::Ordering;
use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::Path;
use std::time::Duration;

use kinfolio_core::Core;
use kinfolio_core::error::{LibraryError, Result, node_error};
use kinfolio_core::lifecycle::founding::check_name;
use kinfolio_core::projection::rebuilding::Reporter;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_core::writing::wrong_clock;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{
    Admission, Change, DeviceId, EditState, Invitation, InvitationId, InvitationState,
    InvitationStatus, MemberStatus, NetworkOptions, Progress, Role, Status, SubmitError,
    is_same_name,
};

use crate::Library;
use crate::error::HouseholdError;

pub use kinfolio_catalog::{Placement, Report, Settings, SettingsChange, Span};
pub use kinfolio_core::household::peers::is_removed;
pub use kinfolio_core::household::settings::settings;
pub use recovery::{follow, recover};
pub use settings::{change_settings, choose, conflicts};
pub use voter::set_backup_voter;

/// The port that a device listens on, unless it is taken.
pub const PEER_PORT: u16 = 8788;

/// The variable that names another address to listen at.
pub const PEER_VARIABLE: &str = "KINFOLIO_PEER";

/// How long an invitation is valid by default.
pub const INVITATION_TIME: Duration = Duration::from_secs(10 * 60);

/// Attempts to write a change when other changes of the members come first.
const ATTEMPTS: usize = 20;

/// Opens the library in `root` as a node that connects to the household's other devices. It listens
/// for them only if there are any: without other devices, no port is open.
///
/// # Errors
/// Same as [`Library::open`].
pub async fn open(root: &Path, reporter: &Reporter) -> Result<Library> {
    let library = Library::open_reporting(root, Some(NetworkOptions::default()), reporter).await?;
    if status(library.core()).members.len() > 1
        && let Err(error) = listen(library.core()).await
    {
        tracing::warn!(%error, "cannot listen for the other devices; this device still connects to them");
    }
    Ok(library)
}

/// The status of the household and this device.
pub fn status(core: &Core) -> Status {
    core.node().status()
}

/// A device of the household.
#[derive(Clone, Debug)]
pub struct Device {
    /// What the ledger and the connections say about it.
    pub member: MemberStatus,
    /// Which originals it keeps.
    pub placement: Placement,
    /// How many originals it is known to hold. `None` until they are counted.
    pub originals: Option<u64>,
    /// How many of those have no other known copy. `None` for the backup.
    pub sole: Option<u64>,
    /// How many of them have exactly one other copy, on a device or in the backup. `None` for the
    /// backup.
    pub paired: Option<u64>,
    /// Whether it runs an older version of Kinfolio than this device, or was not started since its update.
    pub outdated: bool,
    /// Whether this is the local device and its clock is impossible.
    pub clock_wrong: bool,
    /// Why it does not have everything.
    pub behind: Option<network::Behind>,
    /// The address that a person has entered for it on this device.
    pub address: Option<String>,
    /// The report that it is stolen or is to be removed. The removal waits for a majority.
    pub report: Option<Report>,
}

/// The household's devices, this one included.
///
/// # Errors
/// The catalogue cannot be read.
pub fn devices(library: &Library) -> Result<Vec<Device>> {
    let versions = library.core().projection().view().member_versions()?;
    let here = library.core().device();
    let settings = settings(library.core());
    let counts = library.core().copies().counts.borrow().clone();
    let mut members = library.core().node().status().members;
    let clock_wrong = wrong_clock::correct_clock_differences(here, &mut members);
    let own = library.core().node().network_addresses();
    let belongs = library.core().belongs() && !is_removed(library.core());
    let backup = library.core().copies().known_backup.name();
    let held = |member: &MemberStatus| counts.as_ref()?.on(member.id);
    let stored = || counts.as_ref()?.backup(backup.as_ref()?);
    let standings = kinfolio_core::household::standing::read(library.core())?;
    let device = |member: MemberStatus| {
        let mut reports = standings.reports().map(|(_, report)| report);
        let removal = reports.find(|report| report.device == member.id);
        let held = match member.role {
            Role::Bucket => None,
            _ => held(&member),
        };
        let originals = match member.role {
            Role::Bucket => stored().map(|counted| counted.stored),
            _ => held.map(|held| held.originals),
        };
        Device {
            placement: settings.placement(member.id),
            report: standings.theft_of(member.id).or(removal),
            originals,
            sole: held.map(|held| held.sole),
            paired: held.map(|held| held.paired),
            behind: network::behind(&member, &members, own.as_deref()).filter(|_| belongs),
            address: network::entered_address(library, member.id),
            clock_wrong: clock_wrong && member.id == here,
            outdated: belongs
                && member.id != here
                && (member.version).map_or_else(|| versions.is_older(member.id), Ordering::is_lt),
            member,
        }
    };
    Ok(members.iter().cloned().map(device).collect())
}

/// Creates an invitation for one device. If this device does not listen for others yet, it starts
/// to.
///
/// # Errors
/// The library was opened by a command, without a running node; no port is free; too many
/// invitations are open; or this device may not invite, because it was removed or a copy of it is
/// running.
pub async fn invite(
    library: &Library,
    role: Role,
    admission: Admission,
    time: Duration,
) -> Result<Invitation> {
    let household = status(library.core());
    match household.standing {
        VotingStatus::Removed => {
            let household = household.household;
            return Err(LibraryError::Submit(SubmitError::Removed { household }));
        }
        VotingStatus::Superseded { .. } => {
            return Err(LibraryError::Submit(SubmitError::Superseded));
        }
        VotingStatus::Good | VotingStatus::Healing | VotingStatus::Forked { .. } => {}
    }
    listen(library.core()).await?;
    let invited = library.core().node().invite(role, admission, time);
    invited.map_err(|error| node_error(library.core().layout().root(), error))
}

/// Accepts the device that uses an invitation of this device and shows these check words.
///
/// # Errors
/// This device has not created such an invitation since it started, no device is asking with it, or
/// the check words differ.
pub fn let_in(core: &Core, invitation: InvitationId, check_words: &str) -> Result<()> {
    let done = core.node().let_in(invitation, check_words);
    done.map_err(|error| node_error(core.layout().root(), error))
}

/// Withdraws an invitation of this device that was not used yet. A device that is waiting with it
/// is rejected.
///
/// # Errors
/// This device has not created such an invitation since it started, or a device was already
/// accepted with it.
pub fn withdraw(core: &Core, invitation: InvitationId) -> Result<()> {
    let withdrawn = core.node().withdraw(invitation);
    withdrawn.map_err(|error| node_error(core.layout().root(), error))
}

/// The invitations that this device has created since it started, and their status. Invitations
/// whose device has been removed since are left out.
pub fn invitations(library: &Library) -> Vec<InvitationStatus> {
    let members = status(library.core()).members;
    let mut given = library.core().node().invitations();
    given.retain(|one| match &one.state {
        InvitationState::Used {
            device,
            progress: Progress::Joined,
            ..
        } => members.iter().any(|member| member.id == *device),
        _ => true,
    });
    given
}

/// Listens for the household's other devices, unless this device already does.
///
/// # Errors
/// No port is free.
pub async fn listen(core: &Core) -> Result<()> {
    if core.node().reachable_at().is_some() {
        return Ok(());
    }
    let listener = bind_for_peers().map_err(HouseholdError::NoPort)?;
    let listening = core.node().listen(listener).await;
    listening.map_err(|error| node_error(core.layout().root(), error))
}

/// Binds the address in [`PEER_VARIABLE`]. Without that, binds all addresses at the default port, or at any free port
/// if that is taken.
fn bind_for_peers() -> io::Result<TcpListener> {
    let named = kinfolio_environment::text_variable(PEER_VARIABLE);
    let Some(text) = named.filter(|text| !text.is_empty()) else {
        let all = Ipv4Addr::UNSPECIFIED;
        return TcpListener::bind((all, PEER_PORT)).or_else(|_| TcpListener::bind((all, 0)));
    };
    let address: SocketAddr = text.parse().map_err(|_| {
        let advice = format!("{PEER_VARIABLE} is not valid: write it like 0.0.0.0:{PEER_PORT}");
        io::Error::new(io::ErrorKind::InvalidInput, advice)
    })?;
    TcpListener::bind(address)
}

/// Renames a device.
///
/// # Errors
/// There is no such device, the name is not allowed, or the ledger cannot write.
pub async fn rename(library: &Library, device: DeviceId, name: &str) -> Result<CommitState> {
    check_name("a device", name)?;
    let wanted = |status: &Status| {
        let member = member(status, device)?;
        let others = status.members.iter().filter(|one| one.id != device);
        if let Some(other) = others.into_iter().find(|one| is_same_name(&one.name, name)) {
            return Err(HouseholdError::NameTaken {
                name: other.name.clone(),
            }
            .into());
        }
        Ok((member.name != name).then(|| Change::Name {
            device,
            name: name.to_owned(),
        }))
    };
    change(library.core(), wanted).await
}

/// Changes a device's role.
///
/// # Errors
/// There is no such device, it is the last voter, or the ledger cannot write.
pub async fn set_role(library: &Library, device: DeviceId, role: Role) -> Result<CommitState> {
    let wanted = |status: &Status| {
        let member = member(status, device)?;
        if [member.role, role].contains(&Role::Bucket) {
            let name = member.name.clone();
            return Err(HouseholdError::BackupRole { name }.into());
        }
        if role == Role::Observer {
            require_quorum_without(status, member)?;
        }
        Ok((member.role != role).then_some(Change::Role { device, role }))
    };
    change(library.core(), wanted).await
}

/// Removes a device permanently. Its key is rejected from that block on. Its pending edits that are
/// here or in the backup are adopted.
///
/// # Errors
/// There is no such device, it is the last voter, or the ledger cannot write.
pub(crate) async fn remove(library: &Library, device: DeviceId) -> Result<CommitState> {
    if !member(&library.core().node().status(), device)?.reachable {
        kinfolio_backup::take_before_removal(library.backup(), device).await;
    }
    let wanted = |status: &Status| {
        let Some(leaving) = status.members.iter().find(|one| one.id == device) else {
            return Ok(None);
        };
        match leaving.role {
            Role::Bucket => voter::require_majority(status, leaving)?,
            Role::Voter | Role::Observer | Role::Silent => require_quorum_without(status, leaving)?,
        }
        Ok(Some(Change::Remove { device }))
    };
    change(library.core(), wanted).await
}

/// Writes the change that `wanted` returns. Repeats until there is none, or until the change waits
/// for a quorum.
async fn change(
    core: &Core,
    wanted: impl Fn(&Status) -> Result<Option<Change>>,
) -> Result<CommitState> {
    for _ in 0..ATTEMPTS {
        let Some(change) = wanted(&core.node().status())? else {
            return Ok(CommitState::Committed);
        };
        let receipt = core.node().change_members(change).await;
        let receipt = receipt.map_err(|error| core.submit_error(error))?;
        if receipt.state == EditState::Pending {
            return Ok(CommitState::Pending);
        }
    }
    Err(HouseholdError::MembersChange.into())
}

fn member(status: &Status, device: DeviceId) -> Result<&MemberStatus> {
    let member = status.members.iter().find(|one| one.id == device);
    member.ok_or(HouseholdError::DeviceUnknown { device }.into())
}

/// Refuses to take a device's vote if the others would lose their quorum. If there is no quorum now
/// anyway, the change waits like all others.
fn require_quorum_without(status: &Status, leaving: &MemberStatus) -> Result<()> {
    let mut others = status.members.iter().filter(|one| one.id != leaving.id);
    if !others.any(|one| one.role == Role::Voter) {
        let name = leaving.name.clone();
        return Err(HouseholdError::LastVoter { name }.into());
    }
    if status.quorum && leaving.role == Role::Voter {
        voter::require_majority(status, leaving)
    } else {
        Ok(())
    }
}
