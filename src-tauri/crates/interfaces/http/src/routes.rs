//! The list of routes, from which both the router and the OpenAPI document are built.

mod albums;
mod alike;
mod archives;
pub(crate) mod backup;
mod changes;
mod checks;
mod conditions;
pub(crate) mod downloads;
mod edits;
mod events;
mod exports;
mod fields;
mod files;
mod health;
mod hidden;
mod household;
mod imports;
mod labels;
mod ledger;
mod links;
mod map;
mod phones;
mod photos;
mod pictures;
mod places;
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
mod undo;
mod updated;
mod upload_plan;
pub(crate) mod uploads;
mod videos;
mod visits;
mod watched;
mod webhooks;

use axum::Router;
use axum::routing::on;
use utoipa::{OpenApi, Path};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::{PathItemExt, paste, routes};

use crate::{App, Description};

/// Takes the handlers of each module. `OpenApiRouter` alone would describe all routes at each start of a command.
macro_rules! api {
    ($($module:ident: $($handler:ident),+;)+) => {
        pub(crate) fn router() -> Router<App> {
            let mut router = Router::from(backup::finding());
            $($({
                type Route = paste!($module::[<__path_ $handler>]);
                for method in Route::methods() {
                    router = router.route(&Route::path(), on(method.to_method_filter(), $module::$handler));
                }
            })+)+
            router
        }

        pub(crate) fn description() -> utoipa::openapi::OpenApi {
            let all = OpenApiRouter::<App>::with_openapi(Description::openapi()).merge(backup::finding());
            all$($(.routes(routes!($module::$handler)))+)+.into_openapi()
        }
    };
}

api! {
    files: upload;
    archives: import_archives;
    uploads: create_upload, upload_options, upload_progress, continue_upload, cancel_upload,
        override_upload;
    upload_plan: plan_uploads, upload_details;
    photos: record, change, original, motion, sidecar, history;
    pictures: thumbnail, picture, improvement, restoration, rotate;
    downloads: exported, prepare_download, download;
    videos: video, prepare, sound;
    edits: apply, shift, purge, foresee_purge, names;
    hidden: unlock_hidden, lock_hidden;
    undo: undo, preview_changes, redo;
    search: search, suggestions;
    map: map, places, cameras;
    places: place_tree, place_reviews, own_places, add_own_place, change_own_place, remove_own_place;
    streets: street_maps, add_street_map, remove_street_map, street_tile;
    timeline: months, month, days, undated;
    tidy: proposals, answer_proposals, source_folders;
    alike: groups, keep_best;
    labels: tags, make_tags, rename_tags, remove_tags, make_albums, rename_albums, remove_albums,
        people, make_people, rename_people, remove_people;
    albums: albums, album_photos, change_album, reorder_album;
    links: list_links, create_link, revoke_link;
    visits: begin_visit, shared_photos, shared_photo, shared_download, guest_upload;
    recognition: set_birthday, birthdays, face_groups, face_group, decide_faces, face,
        recognition_status, switch_recognition, download_models, stop_model_download;
    fields: fields, define_field, change_field, remove_field, searches, save_search, forget_search;
    ledger: status, blocks, block, append, proof;
    household: devices, settings, change_settings, choose_setting, change_device, remove_device,
        recover, settle_late_changes, follow, invitations, invite, withdraw, let_in, change_transfers;
    backup: prepare_backup;
    rehearsal: rehearse_restore, resume_access;
    recovery: show, save, next_key, replace_key, theft_steps, close_theft;
    tasks: claimed;
    imports: import_room, list, start, give_up, get, cancel;
    checks: start_check, check_job, cancel_check, file_list;
    watched: watched_folders, watch, unwatch, cards;
    phones: list_phones, allow_phones, connect_phone, this_phone, known_photos, own_uploads;
    exports: exports, start_export, export_job, cancel_export, photo_list;
    updated: updated_folders, keep_updated, stop_updating;
    events: stream;
    changes: changes;
    webhooks: list_webhooks, create_webhook, remove_webhook;
    session: begin, session, sign_out, sign_out_all, new_code;
    tokens: list_tokens, create_token, revoke_token, renew_admin_token, set_password,
        remove_password, root_certificate, replace_root_certificate;
    health: readyz, healthz, metrics;
}

#[cfg(test)]
mod tests;
