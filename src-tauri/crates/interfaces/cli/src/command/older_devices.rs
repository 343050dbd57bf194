//! Says where a step that takes access away does not arrive.

use kinfolio_api_types::ledger::LedgerStatus;

use crate::api::Api;
use crate::output::{print_error, safe};

/// Warns of each device that still allows what was just hidden or revoked, because it needs an update. The step has
/// succeeded, so a status that cannot be read is no failure.
pub(super) async fn warn_of_access(api: &Api) {
    let Ok(status) = api.get::<LedgerStatus>("/api/v1/ledger").await else {
        return;
    };
    for member in status.members.iter().filter(|one| one.outdated) {
        print_error(&format!(
            "warning: {:?} runs an older version of Kinfolio, and still allows this access until you update it",
            safe(&member.name)
        ));
    }
}
