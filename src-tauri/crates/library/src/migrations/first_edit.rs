//! Writes an empty edit with today's rules as soon as a device is updated. That edit does three things:
//!
//! - It tells the other updated devices that this one needs no update, even if they are never on together.
//! - It reaches the backup in a bundle or segment that older devices cannot read. They then ask for their update, and
//!   from 0.3 on they delete no original there.
//! - It ends the feature levels of the formats 1 to 5 (`catalog/replay/levels.rs`).

use kinfolio_backup::restore;
use kinfolio_catalog::LibraryEdit;
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::send;

pub(super) async fn write(core: &Core) -> Result<bool> {
    // An edit of its own would make a restored device take the household over, which only a person may decide.
    if !core.belongs() && core.copies().known_backup.restore_mode().is_some() {
        let view = core.projection().view();
        restore::add_first_edit(core.node(), &view).await?;
        return Ok(true);
    }
    // A device that is still catching up does not know yet what the ledger says about it.
    if !core.may_record() || core.projection().catching_up.is_under_way() {
        return Ok(false);
    }
    let versions = core.read(|view| Ok(view.member_versions()?)).await?;
    if versions.is_older(core.device()) {
        send(core, vec![LibraryEdit::Nothing.encode()]).await?;
    }
    Ok(true)
}
