//! The list of routes, from which both the router and the OpenAPI document are built.

mod albums;
mod alike;
pub(crate) mod backup;
mod changes;
mod conditions;
mod edits;
mod events;
mod exports;
mod fields;
mod files;
mod health;
mod household;
mod imports;
mod labels;
mod ledger;
mod links;
mod map;
mod phones;
mod photos;
mod pictures;
mod recognition;
mod recovery;
mod search;
mod session;
mod streets;
mod tasks;
mod timeline;
mod tokens;
mod undo;
mod upload_plan;
pub(crate) mod uploads;
mod videos;
mod visits;
mod watched;
mod webhooks;

use utoipa::OpenApi;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use crate::{App, Description};

/// Every route of the API.
pub(crate) fn all() -> OpenApiRouter<App> {
    OpenApiRouter::with_openapi(Description::openapi())
        .routes(routes!(files::upload))
        .routes(routes!(uploads::create_upload, uploads::upload_options))
        .routes(routes!(
            uploads::upload_progress,
            uploads::continue_upload,
            uploads::cancel_upload,
            uploads::override_upload
        ))
        .routes(routes!(upload_plan::plan_uploads))
        .routes(routes!(photos::record, photos::change))
        .routes(routes!(photos::original))
        .routes(routes!(photos::motion))
        .routes(routes!(photos::sidecar))
        .routes(routes!(pictures::thumbnail))
        .routes(routes!(pictures::picture))
        .routes(routes!(pictures::exported))
        .routes(routes!(pictures::improvement))
        .routes(routes!(pictures::rotate))
        .routes(routes!(videos::video, videos::prepare))
        .routes(routes!(photos::history))
        .routes(routes!(edits::apply))
        .routes(routes!(edits::shift))
        .routes(routes!(edits::purge))
        .routes(routes!(edits::foresee_purge))
        .routes(routes!(edits::names))
        .routes(routes!(undo::undo, undo::preview_changes))
        .routes(routes!(undo::redo))
        .routes(routes!(search::search))
        .routes(routes!(search::suggestions))
        .routes(routes!(map::map))
        .routes(routes!(map::places))
        .routes(routes!(map::cameras))
        .routes(routes!(streets::street_maps))
        .routes(routes!(streets::add_street_map, streets::remove_street_map))
        .routes(routes!(streets::street_tile))
        .routes(routes!(timeline::months))
        .routes(routes!(timeline::month))
        .routes(routes!(timeline::days))
        .routes(routes!(alike::groups))
        .routes(routes!(alike::keep_best))
        .routes(routes!(labels::tags, labels::make_tags))
        .routes(routes!(labels::rename_tags, labels::remove_tags))
        .routes(routes!(albums::albums, labels::make_albums))
        .routes(routes!(labels::rename_albums, labels::remove_albums))
        .routes(routes!(albums::album_photos))
        .routes(routes!(albums::change_album))
        .routes(routes!(albums::reorder_album))
        .routes(routes!(links::list_links, links::create_link))
        .routes(routes!(links::revoke_link))
        .routes(routes!(visits::begin_visit))
        .routes(routes!(visits::shared_photos))
        .routes(routes!(visits::shared_photo))
        .routes(routes!(visits::guest_upload))
        .routes(routes!(labels::people, labels::make_people))
        .routes(routes!(labels::rename_people, labels::remove_people))
        .routes(routes!(recognition::set_birthday))
        .routes(routes!(recognition::birthdays))
        .routes(routes!(recognition::face_groups))
        .routes(routes!(recognition::face_group))
        .routes(routes!(recognition::decide_faces))
        .routes(routes!(recognition::face))
        .routes(routes!(
            recognition::recognition_status,
            recognition::switch_recognition
        ))
        .routes(routes!(fields::fields, fields::define_field))
        .routes(routes!(fields::change_field, fields::remove_field))
        .routes(routes!(fields::searches, fields::save_search))
        .routes(routes!(fields::forget_search))
        .routes(routes!(ledger::status))
        .routes(routes!(ledger::blocks))
        .routes(routes!(ledger::block))
        .routes(routes!(ledger::append))
        .routes(routes!(ledger::proof))
        .routes(routes!(household::devices))
        .routes(routes!(household::settings, household::change_settings))
        .routes(routes!(household::choose_setting))
        .routes(routes!(household::change_device, household::remove_device))
        .routes(routes!(household::recover))
        .routes(routes!(household::settle_late_changes))
        .routes(routes!(household::follow))
        .routes(routes!(household::invitations, household::invite))
        .routes(routes!(household::withdraw))
        .routes(routes!(household::let_in))
        .merge(backup::finding())
        .routes(routes!(backup::prepare_backup))
        .routes(routes!(recovery::show))
        .routes(routes!(recovery::save))
        .routes(routes!(tasks::claimed))
        .routes(routes!(imports::list, imports::start, imports::give_up))
        .routes(routes!(imports::get, imports::cancel))
        .routes(routes!(
            watched::watched_folders,
            watched::watch,
            watched::unwatch
        ))
        .routes(routes!(watched::cards))
        .routes(routes!(
            phones::list_phones,
            phones::allow_phones,
            phones::connect_phone
        ))
        .routes(routes!(phones::this_phone))
        .routes(routes!(phones::known_photos))
        .routes(routes!(phones::own_uploads))
        .routes(routes!(exports::exports, exports::start_export))
        .routes(routes!(exports::export_job, exports::cancel_export))
        .routes(routes!(exports::photo_list))
        .routes(routes!(events::stream))
        .routes(routes!(changes::changes))
        .routes(routes!(webhooks::list_webhooks, webhooks::create_webhook))
        .routes(routes!(webhooks::remove_webhook))
        .routes(routes!(session::begin, session::session, session::sign_out))
        .routes(routes!(session::sign_out_all))
        .routes(routes!(session::new_code))
        .routes(routes!(tokens::list_tokens, tokens::create_token))
        .routes(routes!(tokens::revoke_token))
        .routes(routes!(tokens::renew_admin_token))
        .routes(routes!(tokens::set_password, tokens::remove_password))
        .routes(routes!(tokens::root_certificate))
        .routes(routes!(tokens::replace_root_certificate))
        .routes(routes!(health::readyz))
        .routes(routes!(health::healthz))
        .routes(routes!(health::metrics))
}

#[cfg(test)]
mod tests;
