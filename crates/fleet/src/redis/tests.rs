//! Answers of real servers that the tests of several files read.

/// Cut from the answers of a replica of Redis 7.0.15 and of a Valkey 9.1.2.
pub const REPLICA: &str = "# Server\r\nredis_version:7.0.15\r\nredis_mode:cluster\r\n\
    run_id:c9f372ba18d9b63d95e7b746d1381ef1be45add0\r\nuptime_in_seconds:61\r\n\
    \r\n# Memory\r\nused_memory:1642008\r\nmaxmemory:0\r\n\
    \r\n# Persistence\r\nloading:0\r\nrdb_last_save_time:1795354858\r\n\
    rdb_last_bgsave_status:ok\r\naof_enabled:0\r\n\
    \r\n# Replication\r\nrole:slave\r\nmaster_host:::1\r\nmaster_port:17110\r\n\
    master_link_status:up\r\nmaster_last_io_seconds_ago:3\r\nmaster_sync_in_progress:0\r\n\
    slave_repl_offset:240\r\nconnected_slaves:0\r\n\
    master_replid:5b0b8b1d5f0e6d8a3d2f0f4c0d6f8f5e3a1c7b9d\r\nmaster_repl_offset:196\r\n\
    \r\n# Cluster\r\ncluster_enabled:1\r\n\
    \r\n# Keyspace\r\ndb0:keys=3,expires=0,avg_ttl=0\r\ndb7:keys=39,expires=1,avg_ttl=5\r\n";
pub const VALKEY: &str = "# Server\r\nredis_version:7.2.4\r\nserver_name:valkey\r\n\
    valkey_version:9.1.2\r\nserver_mode:cluster\r\n";
