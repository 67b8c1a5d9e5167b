//! The database as it is where an operation begins, kept so that each case can begin there.

use reeve::store::Store;

pub async fn save(store: &Store) {
    let copy = "CREATE SCHEMA saved;
        DO $$ DECLARE name text; BEGIN
            FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' LOOP
                EXECUTE format('CREATE TABLE saved.%1$I AS TABLE public.%1$I', name);
            END LOOP;
        END $$";
    sqlx::raw_sql(copy).execute(store.pool()).await.unwrap();
}

/// Deletes, since `TRUNCATE` makes new files for each table and index. As a replica, it checks no foreign keys.
pub async fn put_back(store: &Store) {
    let copy = "DO $$ DECLARE name text; BEGIN
            SET LOCAL session_replication_role = replica;
            FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'saved' LOOP
                EXECUTE format('DELETE FROM public.%1$I;
                    INSERT INTO public.%1$I OVERRIDING SYSTEM VALUE TABLE saved.%1$I', name);
            END LOOP;
        END $$";
    sqlx::raw_sql(copy).execute(store.pool()).await.unwrap();
}
