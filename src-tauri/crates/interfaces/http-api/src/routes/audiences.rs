//! Short names for the audiences in the list of routes.

use kinfolio_http_access::policy::{Audience, Elsewhere};
use kinfolio_library::access::Scope;

pub(super) const ANYONE: Audience = Audience::Anyone;
pub(super) const ANYONE_AT_HOME: Audience = Audience::AnyoneAtHome;
pub(super) const PHONE: Audience = Audience::Scope(Scope::Phone);
pub(super) const METRICS: Audience = Audience::Scope(Scope::Metrics);
/// This is also for a `POST` that changes nothing that people have recorded, such as the preview of a purge.
pub(super) const READ: Audience = Audience::Scope(Scope::Read);
pub(super) const ADD: Audience = Audience::Scope(Scope::Add);
pub(super) const EDIT: Audience = Audience::Scope(Scope::Edit);
pub(super) const EDIT_WITHOUT_PHONES: Audience = Audience::EditorsWithoutPhones;
pub(super) const ADMIN: Audience = Audience::Scope(Scope::Admin);

// These routes take paths on the library's machine, or give out what opens the whole backup.

pub(super) const LOCAL_CHECKS: Audience = Audience::ThisMachine(Elsewhere::new(
    "this works only on the machine that holds the library: use the app or `kinfolio` there",
));
pub(super) const LOCAL_EXPORTS: Audience = Audience::ThisMachine(EXPORTS_ELSEWHERE);
pub(super) const EXPORTS_ELSEWHERE: Elsewhere = Elsewhere::new(
    "exports work only on the machine that holds the library: run `kinfolio export QUERY --to FOLDER` there, or \
    download originals from /api/v1/photos/ID/original",
);
pub(super) const LOCAL_FOLDERS: Audience = Audience::ThisMachine(Elsewhere::new(
    "only the machine that holds the library can name its folders: use its window, or the command there",
));
pub(super) const LOCAL_IMPORTS: Audience = Audience::ThisMachine(Elsewhere {
    code: "local_only",
    detail: "imports by path work only on the machine that holds the library: send the files to POST /api/v1/files \
        instead",
});
pub(super) const LOCAL_KEY: Audience = Audience::ThisMachine(Elsewhere::new(
    "the recovery key is not available over the network: open Kinfolio on the machine itself, or run `kinfolio \
    recovery-key` there",
));
