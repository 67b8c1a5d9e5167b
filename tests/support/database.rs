//! A PostgreSQL for one test. It is a process of its own, since it has to keep that test's time.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use reeve::servers::Postgres;
use reeve::store::Store;

use super::instance::TTL;

/// Starts one in `dir` whose database is migrated. If `REEVE_TEST_TEMPLATES` names a folder, the first test of a run
/// leaves a template there, which the others copy.
pub async fn start_migrated(dir: &Path) -> Postgres {
    let Some(templates) = std::env::var_os("REEVE_TEST_TEMPLATES").map(PathBuf::from) else {
        return start_and_migrate(dir).await;
    };
    let template = templates.join("migrated");
    let lock = File::create(templates.join("lock")).unwrap();
    lock.lock().unwrap();
    if !template.exists() {
        start_and_migrate(dir).await.stop().await;
        fs::rename(dir, &template).unwrap();
    }
    drop(lock);
    Postgres::start_copy_of(&template, dir).await.unwrap()
}

async fn start_and_migrate(dir: &Path) -> Postgres {
    let postgres = Postgres::start(dir).await.unwrap();
    let store = Store::new(&postgres.url(), TTL).unwrap();
    store.migrate().await.unwrap();
    store.close().await;
    postgres
}
