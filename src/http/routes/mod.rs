//! The routes, one resource a file, and the list of them all.
//!
//! To add an endpoint, write its handler in the file of its resource, and name it in [`api`]. Its
//! place in the OpenAPI document comes with that.

mod adoptions;
mod advice;
mod audit;
mod backup_files;
mod backups;
mod checklist;
mod comparisons;
mod config_files;
mod connection;
pub mod console;
mod credentials;
mod decisions;
mod deliveries;
pub mod documentation;
mod drills;
mod endpoints;
mod events;
mod findings;
mod fleet;
mod haproxy;
mod history;
mod incidents;
mod instances;
mod key_reports;
mod keyslot;
pub mod manual;
mod me;
mod monitoring;
mod nodes;
mod observations;
mod openid;
mod plans;
mod pools;
mod predictions;
mod repositories;
pub mod rollouts;
mod sessions;
mod slots;
mod survivability;
mod tokens;
mod topologies;
mod users;
mod versions;
mod webhooks;

use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::state::AppState;

/// Every route that the OpenAPI document shows.
pub fn api() -> OpenApiRouter<AppState> {
    OpenApiRouter::new()
        .routes(routes!(monitoring::healthz))
        .routes(routes!(monitoring::readyz))
        .routes(routes!(monitoring::metrics))
        .routes(routes!(nodes::list, nodes::register))
        .routes(routes!(nodes::get, nodes::change, nodes::delete))
        .routes(routes!(pools::list, pools::create))
        .routes(routes!(pools::get, pools::replace, pools::delete))
        .routes(routes!(pools::release))
        .routes(routes!(users::list, users::create))
        .routes(routes!(users::delete))
        .routes(routes!(users::rotate))
        .routes(routes!(users::end_old_password))
        .routes(routes!(connection::get))
        .routes(routes!(topologies::list, topologies::create))
        .routes(routes!(topologies::preview))
        .routes(routes!(adoptions::adopt))
        .routes(routes!(adoptions::preview))
        .routes(routes!(
            topologies::get,
            topologies::replace,
            topologies::relabel,
            topologies::delete
        ))
        .routes(routes!(versions::list))
        .routes(routes!(versions::get))
        .routes(routes!(observations::get))
        .routes(routes!(history::get))
        .routes(routes!(endpoints::get))
        .routes(routes!(slots::get))
        .routes(routes!(survivability::get))
        .routes(routes!(survivability::what_if))
        .routes(routes!(config_files::get))
        .routes(routes!(haproxy::get))
        .routes(routes!(checklist::get))
        .routes(routes!(fleet::list))
        .routes(routes!(incidents::list))
        .routes(routes!(incidents::list_fleet))
        .routes(routes!(decisions::list))
        .routes(routes!(drills::list, drills::begin))
        .routes(routes!(decisions::automation, decisions::set_automation))
        .routes(routes!(findings::list))
        .routes(routes!(findings::list_fleet))
        .routes(routes!(findings::mute, findings::unmute))
        .routes(routes!(key_reports::make, key_reports::list))
        .routes(routes!(key_reports::get))
        .routes(routes!(backups::take))
        .routes(routes!(backups::recovery))
        .routes(routes!(comparisons::begin))
        .routes(routes!(comparisons::get))
        .routes(routes!(backups::list))
        .routes(routes!(backup_files::upload))
        .routes(routes!(backups::get, backups::delete))
        .routes(routes!(backups::verify))
        .routes(routes!(backups::stream))
        .routes(routes!(backup_files::rdb))
        .routes(routes!(backup_files::commands))
        .routes(routes!(repositories::list, repositories::create))
        .routes(routes!(repositories::get, repositories::replace, repositories::delete))
        .routes(routes!(repositories::scan))
        .routes(routes!(rollouts::list, rollouts::create))
        .routes(routes!(rollouts::preview))
        .routes(routes!(rollouts::get))
        .routes(routes!(rollouts::preview_next))
        .routes(routes!(rollouts::start))
        .routes(routes!(rollouts::pause))
        .routes(routes!(rollouts::resume))
        .routes(routes!(rollouts::cancel))
        .routes(routes!(rollouts::revert))
        .routes(routes!(rollouts::stream))
        .routes(routes!(plans::submit))
        .routes(routes!(plans::preview))
        .routes(routes!(plans::list))
        .routes(routes!(plans::get))
        .routes(routes!(plans::steps))
        .routes(routes!(plans::start))
        .routes(routes!(plans::pause))
        .routes(routes!(plans::resume))
        .routes(routes!(plans::cancel))
        .routes(routes!(plans::retry))
        .routes(routes!(plans::preview_retry))
        .routes(routes!(plans::stream))
        .routes(routes!(predictions::get))
        .routes(routes!(events::list))
        .routes(routes!(events::stream))
        .routes(routes!(events::ticket))
        .routes(routes!(audit::list))
        .routes(routes!(keyslot::get))
        .routes(routes!(advice::advise))
        .routes(routes!(credentials::list, credentials::create))
        .routes(routes!(credentials::change, credentials::delete))
        .routes(routes!(tokens::list, tokens::create))
        .routes(routes!(tokens::delete))
        .routes(routes!(webhooks::list, webhooks::create))
        .routes(routes!(webhooks::get, webhooks::change, webhooks::delete))
        .routes(routes!(webhooks::rotate))
        .routes(routes!(deliveries::test))
        .routes(routes!(deliveries::list))
        .routes(routes!(deliveries::redeliver))
        .routes(routes!(me::get))
        .routes(routes!(sessions::begin, sessions::end))
        .routes(routes!(sessions::code))
        .routes(routes!(openid::get))
        .routes(routes!(openid::begin))
        .routes(routes!(openid::finish))
        .routes(routes!(instances::list))
}
