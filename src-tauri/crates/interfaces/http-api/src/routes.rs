//! The list of routes. Each line has a method, a path, who may use the route, and its handler. The router, the guard
//! and the OpenAPI document are all built from it. A test checks that each handler describes the route that it has
//! here.

mod albums;
mod alike;
mod archives;
mod arrivals;
mod audiences;
pub mod backup;
mod changes;
mod checks;
mod cloud_links;
mod conditions;
mod damage;
pub(crate) mod downloads;
mod edits;
mod events;
mod exports;
mod fields;
mod files;
mod health;
mod held;
mod hidden;
mod highlights;
mod household;
mod imports;
mod in_place;
mod labels;
mod ledger;
mod links;
mod map;
mod offline;
mod paused_access;
mod phones;
mod photos;
mod pictures;
mod places;
mod power;
mod recognition;
mod recovery;
mod rehearsal;
mod search;
mod session;
mod sharing;
mod streets;
mod tasks;
mod tidy;
mod timeline;
mod tokens;
mod tv;
mod undo;
mod updated;
mod upload_plan;
pub mod uploads;
mod versions;
mod videos;
mod visits;
mod watched;
mod webhooks;

pub use photos::whole_file;
pub use videos::converted_for_guests;

use axum::Router;
use axum::extract::FromRef;
use axum::http::Method;
use axum::routing::{MethodFilter, on};
use kinfolio_http_access::policy::Route;
use kinfolio_http_server::handler::{BoxedHandler, boxed};

use crate::App;

/// Makes the routers from the list below. For tests it also collects what the handlers say about themselves.
macro_rules! api {
    (without_library { $($early:tt)+ } with_library { $($others:tt)+ }) => {
        /// The routes that also work before there is a library.
        pub fn without_library<S: Clone + Send + Sync + 'static>() -> Router<S>
        where
            backup::Root: FromRef<S>,
        {
            api!(@router $($early)+)
        }

        pub(crate) fn all() -> Router<App> {
            api!(@router $($early)+ $($others)+)
        }

        api!(@routes $($early)+ $($others)+);

        #[cfg(all(test, feature = "openapi"))]
        api!(@description $($early)+ $($others)+);
    };
    (@routes $($method:ident $path:literal for $audience:ident => $module:ident::$handler:ident,)+) => {
        /// All routes, for the guard.
        pub const ROUTES: &[Route] = &[$(Route {
            method: Method::$method,
            path: $path,
            audience: audiences::$audience,
        }),+];
    };
    (@router $($method:ident $path:literal for $audience:ident => $module:ident::$handler:ident,)+) => {
        router(&[$((MethodFilter::$method, $path, || boxed($module::$handler))),+])
    };
    (@description $($method:ident $path:literal for $audience:ident => $module:ident::$handler:ident,)+) => {
        #[derive(utoipa::OpenApi)]
        #[openapi(paths($($module::$handler),+))]
        pub(crate) struct Handlers;

        /// The name of the handler for each of the [`ROUTES`].
        pub(crate) const HANDLERS: &[&str] = &[$(stringify!($handler)),+];
    };
}

type Handled<S> = (MethodFilter, &'static str, fn() -> BoxedHandler<S>);

fn router<S: Clone + Send + Sync + 'static>(routes: &[Handled<S>]) -> Router<S> {
    let mut router = Router::new();
    for (method, path, handler) in routes {
        router = router.route(path, on(*method, handler()));
    }
    router
}

api! {
    without_library {
        GET "/api/v1/backup/disks" for ADMIN => backup::backup_disks,
        GET "/api/v1/backup/folder" for ADMIN => backup::backup_folder,
        POST "/api/v1/backup/test" for ADMIN => backup::test_backup,
    }
    with_library {
        POST "/api/v1/files" for ADD => files::upload,

        POST "/api/v1/archives" for EDIT => archives::import_archives,

        POST "/api/v1/uploads" for PHONE => uploads::create_upload,
        OPTIONS "/api/v1/uploads" for ANYONE_AT_HOME => uploads::upload_options,
        GET "/api/v1/uploads/{id}" for PHONE => uploads::upload_progress,
        PATCH "/api/v1/uploads/{id}" for PHONE => uploads::continue_upload,
        DELETE "/api/v1/uploads/{id}" for PHONE => uploads::cancel_upload,
        POST "/api/v1/uploads/{id}" for PHONE => uploads::override_upload,

        POST "/api/v1/upload-plan" for ADD => upload_plan::plan_uploads,
        POST "/api/v1/upload-details" for ADD => upload_plan::upload_details,
        POST "/api/v1/upload-counts" for READ => upload_plan::upload_counts,

        GET "/api/v1/photos/{id}" for READ => photos::record,
        PATCH "/api/v1/photos/{id}" for EDIT => photos::change,
        GET "/api/v1/photos/{id}/original" for READ => photos::original,
        GET "/api/v1/photos/{id}/motion" for READ => photos::motion,
        GET "/api/v1/photos/{id}/sidecar" for READ => photos::sidecar,
        GET "/api/v1/photos/{id}/history" for READ => photos::history,
        GET "/api/v1/photos/{id}/versions" for READ => versions::list_versions,
        POST "/api/v1/photos/{id}/versions" for EDIT => versions::choose_version,

        GET "/api/v1/photos/{id}/thumbnail" for READ => pictures::thumbnail,
        GET "/api/v1/photos/{id}/picture" for READ => pictures::picture,
        GET "/api/v1/photos/{id}/improvement" for READ => pictures::improvement,
        GET "/api/v1/photos/{id}/restoration" for READ => pictures::restoration,
        POST "/api/v1/rotate" for EDIT => pictures::rotate,

        GET "/api/v1/photos/{id}/export" for READ => downloads::exported,
        POST "/api/v1/downloads" for READ => downloads::prepare_download,
        GET "/api/v1/downloads/{id}" for READ => downloads::download,

        GET "/api/v1/photos/{id}/video" for READ => videos::video,
        POST "/api/v1/photos/{id}/video" for READ => videos::prepare,
        GET "/api/v1/photos/{id}/sound" for READ => videos::sound,

        POST "/api/v1/edits" for EDIT => edits::apply,
        POST "/api/v1/shift" for EDIT => edits::shift,
        POST "/api/v1/purge" for ADMIN => edits::purge,
        POST "/api/v1/purge/preview" for READ => edits::foresee_purge,
        POST "/api/v1/names" for READ => edits::names,

        POST "/api/v1/hidden/unlock" for EDIT_WITHOUT_PHONES => hidden::unlock_hidden,
        POST "/api/v1/hidden/lock" for EDIT_WITHOUT_PHONES => hidden::lock_hidden,

        GET "/api/v1/photos/{id}/sharing" for READ => links::photo_sharing,
        GET "/api/v1/held-changes" for EDIT => held::list_held,
        POST "/api/v1/held-changes" for EDIT => held::answer_held,

        POST "/api/v1/undo" for EDIT => undo::undo,
        GET "/api/v1/undo" for READ => undo::foresee,
        POST "/api/v1/redo" for EDIT => undo::redo,

        GET "/api/v1/search" for READ => search::search,
        GET "/api/v1/suggestions" for READ => search::suggestions,

        GET "/api/v1/map" for READ => map::map,
        GET "/api/v1/places" for READ => map::places,
        GET "/api/v1/cameras" for READ => map::cameras,

        GET "/api/v1/place-tree" for READ => places::place_tree,
        GET "/api/v1/highlights" for READ => highlights::highlights,
        GET "/api/v1/senders" for READ => arrivals::senders,
        GET "/api/v1/recently-added" for READ => arrivals::recently_added,
        GET "/api/v1/place-offers" for READ => places::place_offers,
        GET "/api/v1/place-reviews" for READ => places::place_reviews,
        GET "/api/v1/own-places" for READ => places::own_places,
        POST "/api/v1/own-places" for EDIT => places::add_own_place,
        PATCH "/api/v1/own-places/{name}" for EDIT => places::change_own_place,
        DELETE "/api/v1/own-places/{name}" for EDIT => places::remove_own_place,

        GET "/api/v1/streets" for READ => streets::street_maps,
        PUT "/api/v1/streets/{name}" for ADMIN => streets::add_street_map,
        DELETE "/api/v1/streets/{name}" for ADMIN => streets::remove_street_map,
        GET "/api/v1/streets/{name}/{zoom}/{x}/{y}" for READ => streets::street_tile,
        GET "/api/v1/street-server" for READ => streets::street_server,
        PUT "/api/v1/street-server" for ADMIN => streets::change_street_server,
        GET "/api/v1/street-server/{zoom}/{x}/{y}" for READ => streets::served_tile,

        GET "/api/v1/timeline" for READ => timeline::months,
        GET "/api/v1/timeline/{month}" for READ => timeline::month,
        GET "/api/v1/timeline/{month}/days" for READ => timeline::days,
        GET "/api/v1/timeline/undated" for READ => timeline::undated,

        GET "/api/v1/tidy" for READ => tidy::proposals,
        GET "/api/v1/tidy/trip" for READ => tidy::corrected_trip,
        POST "/api/v1/tidy" for EDIT => tidy::answer_proposals,
        GET "/api/v1/folders" for READ => tidy::source_folders,

        GET "/api/v1/alike" for READ => alike::groups,
        POST "/api/v1/alike/keep" for EDIT => alike::keep_best,

        GET "/api/v1/tags" for READ => labels::tags,
        POST "/api/v1/tags" for EDIT => labels::make_tags,
        PATCH "/api/v1/tags/{name}" for EDIT => labels::rename_tags,
        DELETE "/api/v1/tags/{name}" for EDIT => labels::remove_tags,
        POST "/api/v1/albums" for EDIT => labels::make_albums,
        PATCH "/api/v1/albums/{name}" for EDIT => labels::rename_albums,
        DELETE "/api/v1/albums/{name}" for EDIT => labels::remove_albums,
        GET "/api/v1/people" for READ => labels::people,
        POST "/api/v1/people" for EDIT => labels::make_people,
        PATCH "/api/v1/people/{name}" for EDIT => labels::rename_people,
        DELETE "/api/v1/people/{name}" for EDIT => labels::remove_people,

        GET "/api/v1/albums" for READ => albums::albums,
        GET "/api/v1/albums/{name}/overview" for READ => albums::album_overview,
        GET "/api/v1/albums/{name}/photos" for READ => albums::album_photos,
        PATCH "/api/v1/albums/{name}/settings" for EDIT => albums::change_album,
        POST "/api/v1/albums/{name}/reorder" for EDIT => albums::reorder_album,

        GET "/api/v1/links" for READ => links::list_links,
        POST "/api/v1/links" for EDIT => links::create_link,
        DELETE "/api/v1/links/{id}" for EDIT => links::revoke_link,
        POST "/api/v1/cloud-links" for EDIT => cloud_links::create_cloud_link,
        POST "/api/v1/cloud-links/estimate" for EDIT => cloud_links::estimate_cloud_link,
        PUT "/api/v1/cloud-links/bucket" for ADMIN => cloud_links::name_link_bucket,

        POST "/api/v1/tv" for ANYONE_AT_HOME => tv::tv_code,
        GET "/api/v1/tv" for ANYONE_AT_HOME => tv::tv_status,
        GET "/api/v1/tv/photos/{id}" for ANYONE_AT_HOME => tv::tv_photo,
        GET "/api/v1/tv-shows" for EDIT => tv::tv_shows,
        POST "/api/v1/tv-shows" for EDIT => tv::play_on_tv,
        DELETE "/api/v1/tv-shows/{id}" for EDIT => tv::stop_tv,

        POST "/api/v1/visits" for ANYONE => visits::begin_visit,
        GET "/api/v1/visits/{link}/photos" for ANYONE => visits::shared_photos,
        GET "/api/v1/visits/{link}/photos/{id}" for ANYONE => visits::shared_photo,
        GET "/api/v1/visits/{link}/download" for ANYONE => visits::shared_download,
        POST "/api/v1/visits/{link}/files" for ANYONE => visits::guest_upload,

        PUT "/api/v1/people/{name}/birthday" for EDIT => recognition::set_birthday,
        GET "/api/v1/birthdays" for READ => recognition::birthdays,
        GET "/api/v1/face-groups" for READ => recognition::face_groups,
        GET "/api/v1/face-groups/{id}" for READ => recognition::face_group,
        POST "/api/v1/face-decisions" for EDIT => recognition::decide_faces,
        GET "/api/v1/photos/{id}/face" for READ => recognition::face,
        GET "/api/v1/recognition" for READ => recognition::recognition_status,
        PATCH "/api/v1/recognition" for ADMIN => recognition::switch_recognition,
        POST "/api/v1/recognition/download" for ADMIN => recognition::download_models,
        DELETE "/api/v1/recognition/download" for ADMIN => recognition::stop_model_download,

        GET "/api/v1/fields" for READ => fields::fields,
        POST "/api/v1/fields" for EDIT => fields::define_field,
        PATCH "/api/v1/fields/{name}" for EDIT => fields::change_field,
        DELETE "/api/v1/fields/{name}" for EDIT => fields::remove_field,
        GET "/api/v1/searches" for READ => fields::searches,
        POST "/api/v1/searches" for EDIT => fields::save_search,
        DELETE "/api/v1/searches/{name}" for EDIT => fields::forget_search,

        GET "/api/v1/ledger" for READ => ledger::status,
        GET "/api/v1/ledger/blocks" for READ => ledger::blocks,
        GET "/api/v1/ledger/blocks/{height}" for READ => ledger::block,
        POST "/api/v1/ledger/entries" for EDIT => ledger::append,
        GET "/api/v1/ledger/proof" for READ => ledger::proof,

        GET "/api/v1/devices" for READ => household::devices,
        GET "/api/v1/household" for READ => household::settings,
        PATCH "/api/v1/household" for ADMIN => household::change_settings,
        POST "/api/v1/household/conflicts" for ADMIN => household::choose_setting,
        PATCH "/api/v1/devices/{id}" for ADMIN => household::change_device,
        DELETE "/api/v1/devices/{id}" for ADMIN => household::remove_device,
        POST "/api/v1/devices/recover" for ADMIN => household::recover,
        POST "/api/v1/devices/{id}/late-changes" for ADMIN => household::settle_late_changes,
        POST "/api/v1/devices/{id}/follow" for ADMIN => household::follow,
        GET "/api/v1/invitations" for ADMIN => household::invitations,
        POST "/api/v1/invitations" for ADMIN => household::invite,
        DELETE "/api/v1/invitations/{id}" for ADMIN => household::withdraw,
        POST "/api/v1/invitations/{id}/let-in" for ADMIN => household::let_in,
        PATCH "/api/v1/transfers" for ADMIN => household::change_transfers,
        POST "/api/v1/power/continue" for ADMIN => power::continue_anyway,

        POST "/api/v1/backup/prepare" for ADMIN => backup::prepare_backup,

        POST "/api/v1/backup/rehearsal" for ADMIN => rehearsal::rehearse_restore,
        GET "/api/v1/backup/paused-access" for ADMIN => paused_access::paused_access,
        POST "/api/v1/backup/resume-access" for ADMIN => paused_access::resume_access,

        GET "/api/v1/household/recovery-key" for LOCAL_KEY => recovery::show,
        POST "/api/v1/household/recovery-key/file" for LOCAL_KEY => recovery::save,
        GET "/api/v1/household/recovery-key/next" for LOCAL_KEY => recovery::next_key,
        PUT "/api/v1/household/recovery-key" for LOCAL_KEY => recovery::replace_key,
        GET "/api/v1/household/theft" for ADMIN => recovery::theft_steps,
        DELETE "/api/v1/household/theft" for ADMIN => recovery::close_theft,

        GET "/api/v1/tasks" for READ => tasks::claimed,

        POST "/api/v1/import-room" for LOCAL_IMPORTS => imports::import_room,
        GET "/api/v1/imports" for READ => imports::list,
        POST "/api/v1/imports" for LOCAL_IMPORTS => imports::start,
        DELETE "/api/v1/imports" for LOCAL_IMPORTS => imports::give_up,
        GET "/api/v1/imports/{id}" for READ => imports::get,
        DELETE "/api/v1/imports/{id}" for LOCAL_IMPORTS => imports::cancel,

        POST "/api/v1/checks" for LOCAL_CHECKS => checks::start_check,
        GET "/api/v1/checks/{id}" for LOCAL_CHECKS => checks::check_job,
        DELETE "/api/v1/checks/{id}" for LOCAL_CHECKS => checks::cancel_check,
        POST "/api/v1/file-list" for LOCAL_CHECKS => checks::file_list,

        GET "/api/v1/watched" for ADMIN => watched::watched_folders,
        POST "/api/v1/watched" for LOCAL_FOLDERS => watched::watch,
        DELETE "/api/v1/watched" for ADMIN => watched::unwatch,
        GET "/api/v1/in-place" for ADMIN => in_place::folders_in_place,
        POST "/api/v1/in-place/{id}/choose" for LOCAL_FOLDERS => in_place::choose_folder,
        POST "/api/v1/in-place/{id}/get-back" for LOCAL_FOLDERS => in_place::get_folder_back,
        POST "/api/v1/in-place/{id}/give-up" for ADMIN => in_place::give_folder_up,
        POST "/api/v1/in-place/{id}/free-room" for ADMIN => in_place::free_room,
        GET "/api/v1/cards" for LOCAL_FOLDERS => watched::cards,
        GET "/api/v1/deleted-files" for READ => watched::list_deleted_files,
        POST "/api/v1/deleted-files" for EDIT => watched::answer_deleted_files,
        GET "/api/v1/damaged-files" for ADMIN => damage::damaged_files,
        POST "/api/v1/damaged-files/get-back" for LOCAL_FOLDERS => damage::get_good_files_back,
        POST "/api/v1/damaged-files/dismiss" for ADMIN => damage::dismiss_damage,

        GET "/api/v1/phones" for ADMIN => phones::list_phones,
        PATCH "/api/v1/phones" for ADMIN => phones::allow_phones,
        POST "/api/v1/phones" for ADMIN => phones::connect_phone,
        GET "/api/v1/phone" for PHONE => phones::this_phone,
        POST "/api/v1/phone/known" for PHONE => phones::known_photos,
        GET "/api/v1/phone/uploads" for PHONE => phones::own_uploads,
        GET "/api/v1/phone/safety" for PHONE => phones::own_safety,
        POST "/api/v1/phone/safety" for PHONE => phones::safe_photos,
        GET "/api/v1/offline" for READ => offline::offline_index,

        GET "/api/v1/exports" for LOCAL_EXPORTS => exports::exports,
        POST "/api/v1/exports" for LOCAL_EXPORTS => exports::start_export,
        GET "/api/v1/exports/{id}" for LOCAL_EXPORTS => exports::export_job,
        DELETE "/api/v1/exports/{id}" for LOCAL_EXPORTS => exports::cancel_export,
        POST "/api/v1/photo-list" for READ => exports::photo_list,

        GET "/api/v1/exports/folders" for LOCAL_EXPORTS => updated::updated_folders,
        POST "/api/v1/exports/folders" for LOCAL_EXPORTS => updated::keep_updated,
        DELETE "/api/v1/exports/folders" for LOCAL_EXPORTS => updated::stop_updating,

        GET "/api/v1/events" for READ => events::stream,

        GET "/api/v1/changes" for READ => changes::changes,

        GET "/api/v1/webhooks" for ADMIN => webhooks::list_webhooks,
        POST "/api/v1/webhooks" for ADMIN => webhooks::create_webhook,
        DELETE "/api/v1/webhooks/{name}" for ADMIN => webhooks::remove_webhook,

        POST "/api/v1/session" for ANYONE => session::begin,
        GET "/api/v1/session" for METRICS => session::session,
        DELETE "/api/v1/session" for ANYONE => session::sign_out,
        DELETE "/api/v1/sessions" for ADMIN => session::sign_out_all,
        POST "/api/v1/session/codes" for READ => session::new_code,

        GET "/api/v1/tokens" for ADMIN => tokens::list_tokens,
        POST "/api/v1/tokens" for ADMIN => tokens::create_token,
        DELETE "/api/v1/tokens/{name}" for ADMIN => tokens::revoke_token,
        POST "/api/v1/admin-token" for ADMIN => tokens::renew_admin_token,
        PUT "/api/v1/household/password" for ADMIN => tokens::set_password,
        DELETE "/api/v1/household/password" for ADMIN => tokens::remove_password,
        GET "/kinfolio-ca.crt" for ANYONE_AT_HOME => tokens::root_certificate,
        POST "/api/v1/certificate-check" for READ => tokens::check_certificate,
        DELETE "/api/v1/household/certificate" for ADMIN => tokens::replace_root_certificate,

        GET "/readyz" for ANYONE => health::readyz,
        GET "/healthz" for ANYONE => health::healthz,
        GET "/metrics" for METRICS => health::metrics,
    }
}
