# Prometheus alerting rules on what Reeve's /metrics shows. Every name here is held to the code by a test.
# `unless … offset`: a counter that begins at 1, since an instance started a moment before, is no increase.
# It looks at a range, so that a missed scrape does not make a counter look new.
groups:
  - name: reeve
    rules:
      - alert: ReeveShardWithoutPrimary
        expr: min by (topology, shard) (reeve_shard_has_primary) == 0
        for: 10s
        labels: { severity: critical }
        annotations:
          summary: "Shard {{ $labels.shard }} of {{ $labels.topology }} has no primary"
          description: "No node takes its writes, or several do. GET /v1/topologies/{{ $labels.topology }} shows what is seen."
      - alert: ReeveTopologyDown
        # Most findings rest while a plan is active; the phase does not.
        expr: max by (topology) (reeve_topology_phase{phase="down"}) == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.topology }} is down"
          description: "GET /v1/topologies/{{ $labels.topology }} gives the reason."
      - alert: ReeveCriticalFinding
        expr: max by (topology, rule) (reeve_findings{severity="critical"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.topology }}: {{ $labels.rule }}"
          description: "GET /v1/findings?topology={{ $labels.topology }} says what is wrong and what to do."
      - alert: ReeveNodeDown
        # Findings count neither muted nodes nor those in maintenance.
        expr: min by (topology, node) (reeve_node_up) == 0 and on (topology) reeve_findings{rule=~"unreachable_node|no_primary"} > 0 unless on (topology, node) reeve_node_muted == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.topology }} does not answer"
      - alert: ReeveFailover
        expr: (sum by (topology, cause) (increase(reeve_failovers_total{cause!="planned"}[5m])) > 0) or (sum by (topology, cause) (reeve_failovers_total{cause!="planned"} unless last_over_time(reeve_failovers_total[5m] offset 5m)) > 0)
        labels: { severity: warning }
        annotations:
          summary: "A failover in {{ $labels.topology }} ({{ $labels.cause }})"
          description: "GET /v1/events?topology={{ $labels.topology }}&types=failover.* says which, for how long and what was lost."
      - alert: ReeveAutomaticFailover
        expr: (sum by (topology) (increase(reeve_failovers_automatic_total[5m])) > 0) or (sum by (topology) (reeve_failovers_automatic_total unless last_over_time(reeve_failovers_automatic_total[5m] offset 5m)) > 0)
        labels: { severity: warning }
        annotations:
          summary: "Reeve replaced a dead primary of {{ $labels.topology }}"
          description: "`reeve incident {{ $labels.topology }}` says which, for how long and what was lost."
      - alert: ReeveFailoverFailed
        expr: (sum by (topology, reason) (increase(reeve_failovers_failed_total{reason="no_successor"}[10m])) > 0) or (sum by (topology, reason) (reeve_failovers_failed_total{reason="no_successor"} unless last_over_time(reeve_failovers_failed_total[10m] offset 10m)) > 0)
        labels: { severity: critical }
        annotations:
          summary: "Nobody took over in {{ $labels.topology }}"
      - alert: ReeveUnavailabilityLong
        # The second part is for the first failover after a start, before which there is nothing to increase from.
        expr: |
          histogram_quantile(1, sum by (topology, le) (increase(reeve_unavailability_seconds_bucket[30m]))) > 30
          or histogram_quantile(1, sum by (topology, le) (reeve_unavailability_seconds_bucket unless last_over_time(reeve_unavailability_seconds_bucket[30m] offset 30m))) > 30
        labels: { severity: warning }
        annotations:
          summary: "A failover in {{ $labels.topology }} took more than 30 s"
      - alert: ReeveReplicaLag
        expr: max by (topology, node) (reeve_replica_lag_bytes) > 16777216
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.topology }} is {{ $value | humanize1024 }}B behind"
      - alert: ReeveWebhookLate
        expr: max by (webhook) (reeve_webhook_oldest_seconds) > 600
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Webhook {{ $labels.webhook }} has not taken an event for 10 minutes"
          description: "GET /v1/webhooks/{{ $labels.webhook }}/deliveries?state=pending says why."
      - alert: ReeveWebhookDisabled
        expr: max by (webhook) (reeve_webhook_disabled) == 1
        labels: { severity: warning }
        annotations:
          summary: "Webhook {{ $labels.webhook }} is disabled, and misses all events"
          description: "Mend its endpoint and run `reeve webhooks enable {{ $labels.webhook }}`, or delete it."
      - alert: ReevePlanFailed
        expr: (sum by (kind) (increase(reeve_plans_total{state="failed"}[10m])) > 0) or (sum by (kind) (reeve_plans_total{state="failed"} unless last_over_time(reeve_plans_total[10m] offset 10m)) > 0)
        labels: { severity: warning }
        annotations:
          summary: "A plan ({{ $labels.kind }}) failed"
      - alert: ReeveBackupTrouble
        expr: max by (topology, rule) (reeve_findings{rule=~"overdue_backup|archive_gap"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.topology }}: {{ $labels.rule }}"
          description: "GET /v1/findings?topology={{ $labels.topology }} names the cause, such as a full repository."
      - alert: ReeveErrors
        expr: sum(rate(reeve_http_requests_total{status=~"5.."}[5m])) > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Reeve answers with errors"
      - alert: ReeveSecretKeyMissing
        expr: max(reeve_topologies_unwatched) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Nobody watches {{ $value }} topologies"
          description: "No instance has the REEVE_SECRET_KEY that opens their credentials."
      - alert: ReeveGone
        expr: absent(reeve_leases_held)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No instance of Reeve is there, or none reaches its database: nobody watches"
