//! The list of routes, from which both the router and the OpenAPI document are built. A test checks that each
//! handler describes the method and path that it has here.

mod albums;
mod alike;
mod archives;
mod arrivals;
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

        api!(@requests $($early)+ $($others)+);

        #[cfg(all(test, feature = "openapi"))]
        api!(@description $($early)+ $($others)+);
    };
    (@requests $($method:ident $path:literal => $module:ident::$handler:ident,)+) => {
        /// The method and path of each route.
        const REQUESTS: &[(Method, &str)] = &[$((Method::$method, $path)),+];
    };
    (@router $($method:ident $path:literal => $module:ident::$handler:ident,)+) => {
        router(&[$((MethodFilter::$method, $path, || boxed($module::$handler))),+])
    };
    (@description $($method:ident $path:literal => $module:ident::$handler:ident,)+) => {
        #[derive(utoipa::OpenApi)]
        #[openapi(paths($($module::$handler),+))]
        pub(crate) struct Handlers;

        /// The method, path and handler of each route.
        pub(crate) const LISTED: &[[&str; 3]] = &[$([stringify!($method), $path, stringify!($handler)]),+];
    };
}

type Route<S> = (MethodFilter, &'static str, fn() -> BoxedHandler<S>);

fn router<S: Clone + Send + Sync + 'static>(routes: &[Route<S>]) -> Router<S> {
    let mut router = Router::new();
    for (method, path, handler) in routes {
        router = router.route(path, on(*method, handler()));
    }
    router
}

api! {
    without_library {
        GET "/api/v1/backup/disks" => backup::backup_disks,
        GET "/api/v1/backup/folder" => backup::backup_folder,
        POST "/api/v1/backup/test" => backup::test_backup,
    }
    with_library {
        POST "/api/v1/files" => files::upload,

        POST "/api/v1/archives" => archives::import_archives,

        POST "/api/v1/uploads" => uploads::create_upload,
        OPTIONS "/api/v1/uploads" => uploads::upload_options,
        GET "/api/v1/uploads/{id}" => uploads::upload_progress,
        PATCH "/api/v1/uploads/{id}" => uploads::continue_upload,
        DELETE "/api/v1/uploads/{id}" => uploads::cancel_upload,
        POST "/api/v1/uploads/{id}" => uploads::override_upload,

        POST "/api/v1/upload-plan" => upload_plan::plan_uploads,
        POST "/api/v1/upload-details" => upload_plan::upload_details,
        POST "/api/v1/upload-counts" => upload_plan::upload_counts,

        GET "/api/v1/photos/{id}" => photos::record,
        PATCH "/api/v1/photos/{id}" => photos::change,
        GET "/api/v1/photos/{id}/original" => photos::original,
        GET "/api/v1/photos/{id}/motion" => photos::motion,
        GET "/api/v1/photos/{id}/sidecar" => photos::sidecar,
        GET "/api/v1/photos/{id}/history" => photos::history,
        GET "/api/v1/photos/{id}/versions" => versions::list_versions,
        POST "/api/v1/photos/{id}/versions" => versions::choose_version,

        GET "/api/v1/photos/{id}/thumbnail" => pictures::thumbnail,
        GET "/api/v1/photos/{id}/picture" => pictures::picture,
        GET "/api/v1/photos/{id}/improvement" => pictures::improvement,
        GET "/api/v1/photos/{id}/restoration" => pictures::restoration,
        POST "/api/v1/rotate" => pictures::rotate,

        GET "/api/v1/photos/{id}/export" => downloads::exported,
        POST "/api/v1/downloads" => downloads::prepare_download,
        GET "/api/v1/downloads/{id}" => downloads::download,

        GET "/api/v1/photos/{id}/video" => videos::video,
        POST "/api/v1/photos/{id}/video" => videos::prepare,
        GET "/api/v1/photos/{id}/sound" => videos::sound,

        POST "/api/v1/edits" => edits::apply,
        POST "/api/v1/shift" => edits::shift,
        POST "/api/v1/purge" => edits::purge,
        POST "/api/v1/purge/preview" => edits::foresee_purge,
        POST "/api/v1/names" => edits::names,

        POST "/api/v1/hidden/unlock" => hidden::unlock_hidden,
        POST "/api/v1/hidden/lock" => hidden::lock_hidden,

        GET "/api/v1/photos/{id}/sharing" => links::photo_sharing,
        GET "/api/v1/held-changes" => held::list_held,
        POST "/api/v1/held-changes" => held::answer_held,

        POST "/api/v1/undo" => undo::undo,
        GET "/api/v1/undo" => undo::foresee,
        POST "/api/v1/redo" => undo::redo,

        GET "/api/v1/search" => search::search,
        GET "/api/v1/suggestions" => search::suggestions,

        GET "/api/v1/map" => map::map,
        GET "/api/v1/places" => map::places,
        GET "/api/v1/cameras" => map::cameras,

        GET "/api/v1/place-tree" => places::place_tree,
        GET "/api/v1/highlights" => highlights::highlights,
        GET "/api/v1/senders" => arrivals::senders,
        GET "/api/v1/recently-added" => arrivals::recently_added,
        GET "/api/v1/place-offers" => places::place_offers,
        GET "/api/v1/place-reviews" => places::place_reviews,
        GET "/api/v1/own-places" => places::own_places,
        POST "/api/v1/own-places" => places::add_own_place,
        PATCH "/api/v1/own-places/{name}" => places::change_own_place,
        DELETE "/api/v1/own-places/{name}" => places::remove_own_place,

        GET "/api/v1/streets" => streets::street_maps,
        PUT "/api/v1/streets/{name}" => streets::add_street_map,
        DELETE "/api/v1/streets/{name}" => streets::remove_street_map,
        GET "/api/v1/streets/{name}/{zoom}/{x}/{y}" => streets::street_tile,
        GET "/api/v1/street-server" => streets::street_server,
        PUT "/api/v1/street-server" => streets::change_street_server,
        GET "/api/v1/street-server/{zoom}/{x}/{y}" => streets::served_tile,

        GET "/api/v1/timeline" => timeline::months,
        GET "/api/v1/timeline/{month}" => timeline::month,
        GET "/api/v1/timeline/{month}/days" => timeline::days,
        GET "/api/v1/timeline/undated" => timeline::undated,

        GET "/api/v1/tidy" => tidy::proposals,
        GET "/api/v1/tidy/trip" => tidy::corrected_trip,
        POST "/api/v1/tidy" => tidy::answer_proposals,
        GET "/api/v1/folders" => tidy::source_folders,

        GET "/api/v1/alike" => alike::groups,
        POST "/api/v1/alike/keep" => alike::keep_best,

        GET "/api/v1/tags" => labels::tags,
        POST "/api/v1/tags" => labels::make_tags,
        PATCH "/api/v1/tags/{name}" => labels::rename_tags,
        DELETE "/api/v1/tags/{name}" => labels::remove_tags,
        POST "/api/v1/albums" => labels::make_albums,
        PATCH "/api/v1/albums/{name}" => labels::rename_albums,
        DELETE "/api/v1/albums/{name}" => labels::remove_albums,
        GET "/api/v1/people" => labels::people,
        POST "/api/v1/people" => labels::make_people,
        PATCH "/api/v1/people/{name}" => labels::rename_people,
        DELETE "/api/v1/people/{name}" => labels::remove_people,

        GET "/api/v1/albums" => albums::albums,
        GET "/api/v1/albums/{name}/overview" => albums::album_overview,
        GET "/api/v1/albums/{name}/photos" => albums::album_photos,
        PATCH "/api/v1/albums/{name}/settings" => albums::change_album,
        POST "/api/v1/albums/{name}/reorder" => albums::reorder_album,

        GET "/api/v1/links" => links::list_links,
        POST "/api/v1/links" => links::create_link,
        DELETE "/api/v1/links/{id}" => links::revoke_link,
        POST "/api/v1/cloud-links" => cloud_links::create_cloud_link,
        POST "/api/v1/cloud-links/estimate" => cloud_links::estimate_cloud_link,
        PUT "/api/v1/cloud-links/bucket" => cloud_links::name_link_bucket,

        POST "/api/v1/tv" => tv::tv_code,
        GET "/api/v1/tv" => tv::tv_status,
        GET "/api/v1/tv/photos/{id}" => tv::tv_photo,
        GET "/api/v1/tv-shows" => tv::tv_shows,
        POST "/api/v1/tv-shows" => tv::play_on_tv,
        DELETE "/api/v1/tv-shows/{id}" => tv::stop_tv,

        POST "/api/v1/visits" => visits::begin_visit,
        GET "/api/v1/visits/{link}/photos" => visits::shared_photos,
        GET "/api/v1/visits/{link}/photos/{id}" => visits::shared_photo,
        GET "/api/v1/visits/{link}/download" => visits::shared_download,
        POST "/api/v1/visits/{link}/files" => visits::guest_upload,

        PUT "/api/v1/people/{name}/birthday" => recognition::set_birthday,
        GET "/api/v1/birthdays" => recognition::birthdays,
        GET "/api/v1/face-groups" => recognition::face_groups,
        GET "/api/v1/face-groups/{id}" => recognition::face_group,
        POST "/api/v1/face-decisions" => recognition::decide_faces,
        GET "/api/v1/photos/{id}/face" => recognition::face,
        GET "/api/v1/recognition" => recognition::recognition_status,
        PATCH "/api/v1/recognition" => recognition::switch_recognition,
        POST "/api/v1/recognition/download" => recognition::download_models,
        DELETE "/api/v1/recognition/download" => recognition::stop_model_download,

        GET "/api/v1/fields" => fields::fields,
        POST "/api/v1/fields" => fields::define_field,
        PATCH "/api/v1/fields/{name}" => fields::change_field,
        DELETE "/api/v1/fields/{name}" => fields::remove_field,
        GET "/api/v1/searches" => fields::searches,
        POST "/api/v1/searches" => fields::save_search,
        DELETE "/api/v1/searches/{name}" => fields::forget_search,

        GET "/api/v1/ledger" => ledger::status,
        GET "/api/v1/ledger/blocks" => ledger::blocks,
        GET "/api/v1/ledger/blocks/{height}" => ledger::block,
        POST "/api/v1/ledger/entries" => ledger::append,
        GET "/api/v1/ledger/proof" => ledger::proof,

        GET "/api/v1/devices" => household::devices,
        GET "/api/v1/household" => household::settings,
        PATCH "/api/v1/household" => household::change_settings,
        POST "/api/v1/household/conflicts" => household::choose_setting,
        PATCH "/api/v1/devices/{id}" => household::change_device,
        DELETE "/api/v1/devices/{id}" => household::remove_device,
        POST "/api/v1/devices/recover" => household::recover,
        POST "/api/v1/devices/{id}/late-changes" => household::settle_late_changes,
        POST "/api/v1/devices/{id}/follow" => household::follow,
        GET "/api/v1/invitations" => household::invitations,
        POST "/api/v1/invitations" => household::invite,
        DELETE "/api/v1/invitations/{id}" => household::withdraw,
        POST "/api/v1/invitations/{id}/let-in" => household::let_in,
        PATCH "/api/v1/transfers" => household::change_transfers,
        POST "/api/v1/power/continue" => power::continue_anyway,

        POST "/api/v1/backup/prepare" => backup::prepare_backup,

        POST "/api/v1/backup/rehearsal" => rehearsal::rehearse_restore,
        GET "/api/v1/backup/paused-access" => paused_access::paused_access,
        POST "/api/v1/backup/resume-access" => paused_access::resume_access,

        GET "/api/v1/household/recovery-key" => recovery::show,
        POST "/api/v1/household/recovery-key/file" => recovery::save,
        GET "/api/v1/household/recovery-key/next" => recovery::next_key,
        PUT "/api/v1/household/recovery-key" => recovery::replace_key,
        GET "/api/v1/household/theft" => recovery::theft_steps,
        DELETE "/api/v1/household/theft" => recovery::close_theft,

        GET "/api/v1/tasks" => tasks::claimed,

        POST "/api/v1/import-room" => imports::import_room,
        GET "/api/v1/imports" => imports::list,
        POST "/api/v1/imports" => imports::start,
        DELETE "/api/v1/imports" => imports::give_up,
        GET "/api/v1/imports/{id}" => imports::get,
        DELETE "/api/v1/imports/{id}" => imports::cancel,

        POST "/api/v1/checks" => checks::start_check,
        GET "/api/v1/checks/{id}" => checks::check_job,
        DELETE "/api/v1/checks/{id}" => checks::cancel_check,
        POST "/api/v1/file-list" => checks::file_list,

        GET "/api/v1/watched" => watched::watched_folders,
        POST "/api/v1/watched" => watched::watch,
        DELETE "/api/v1/watched" => watched::unwatch,
        GET "/api/v1/in-place" => in_place::folders_in_place,
        POST "/api/v1/in-place/{id}/choose" => in_place::choose_folder,
        POST "/api/v1/in-place/{id}/get-back" => in_place::get_folder_back,
        POST "/api/v1/in-place/{id}/give-up" => in_place::give_folder_up,
        POST "/api/v1/in-place/{id}/free-room" => in_place::free_room,
        GET "/api/v1/cards" => watched::cards,
        GET "/api/v1/deleted-files" => watched::list_deleted_files,
        POST "/api/v1/deleted-files" => watched::answer_deleted_files,
        GET "/api/v1/damaged-files" => damage::damaged_files,
        POST "/api/v1/damaged-files/get-back" => damage::get_good_files_back,
        POST "/api/v1/damaged-files/dismiss" => damage::dismiss_damage,

        GET "/api/v1/phones" => phones::list_phones,
        PATCH "/api/v1/phones" => phones::allow_phones,
        POST "/api/v1/phones" => phones::connect_phone,
        GET "/api/v1/phone" => phones::this_phone,
        POST "/api/v1/phone/known" => phones::known_photos,
        GET "/api/v1/phone/uploads" => phones::own_uploads,
        GET "/api/v1/phone/safety" => phones::own_safety,
        POST "/api/v1/phone/safety" => phones::safe_photos,
        GET "/api/v1/offline" => offline::offline_index,

        GET "/api/v1/exports" => exports::exports,
        POST "/api/v1/exports" => exports::start_export,
        GET "/api/v1/exports/{id}" => exports::export_job,
        DELETE "/api/v1/exports/{id}" => exports::cancel_export,
        POST "/api/v1/photo-list" => exports::photo_list,

        GET "/api/v1/exports/folders" => updated::updated_folders,
        POST "/api/v1/exports/folders" => updated::keep_updated,
        DELETE "/api/v1/exports/folders" => updated::stop_updating,

        GET "/api/v1/events" => events::stream,

        GET "/api/v1/changes" => changes::changes,

        GET "/api/v1/webhooks" => webhooks::list_webhooks,
        POST "/api/v1/webhooks" => webhooks::create_webhook,
        DELETE "/api/v1/webhooks/{name}" => webhooks::remove_webhook,

        POST "/api/v1/session" => session::begin,
        GET "/api/v1/session" => session::session,
        DELETE "/api/v1/session" => session::sign_out,
        DELETE "/api/v1/sessions" => session::sign_out_all,
        POST "/api/v1/session/codes" => session::new_code,

        GET "/api/v1/tokens" => tokens::list_tokens,
        POST "/api/v1/tokens" => tokens::create_token,
        DELETE "/api/v1/tokens/{name}" => tokens::revoke_token,
        POST "/api/v1/admin-token" => tokens::renew_admin_token,
        PUT "/api/v1/household/password" => tokens::set_password,
        DELETE "/api/v1/household/password" => tokens::remove_password,
        GET "/kinfolio-ca.crt" => tokens::root_certificate,
        POST "/api/v1/certificate-check" => tokens::check_certificate,
        DELETE "/api/v1/household/certificate" => tokens::replace_root_certificate,

        GET "/readyz" => health::readyz,
        GET "/healthz" => health::healthz,
        GET "/metrics" => health::metrics,
    }
}
