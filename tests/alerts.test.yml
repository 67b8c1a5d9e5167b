rule_files: [../deploy/alerts.yml]
evaluation_interval: 1m

tests:
  # Failures of long ago, and one scrape that is missed.
  - interval: 1m
    input_series:
      - { series: reeve_leases_held, values: "1x120" }
      - { series: 'reeve_failovers_total{topology="a",cause="election"}', values: "1x60 stale 1x58" }
      - { series: 'reeve_failovers_automatic_total{topology="a"}', values: "1x60 stale 1x58" }
      - { series: 'reeve_failovers_failed_total{topology="a",reason="no_successor"}', values: "1x60 stale 1x58" }
      - { series: 'reeve_plans_total{kind="repair",state="failed"}', values: "1x60 stale 1x58" }
    promql_expr_test:
      - { expr: "count_over_time(ALERTS[65m])", eval_time: 115m, exp_samples: [] }

  # A counter that rises, and one that begins at 1 with a new keeper.
  - interval: 1m
    input_series:
      - { series: reeve_leases_held, values: "1x60" }
      - { series: 'reeve_failovers_total{topology="a",cause="election"}', values: "0x30 1x29" }
      - { series: 'reeve_failovers_total{topology="b",cause="election"}', values: "_x30 1x29" }
      - { series: 'reeve_failovers_total{topology="c",cause="planned"}', values: "0x30 1x29" }
    promql_expr_test:
      - expr: "count by (alertname, topology) (ALERTS)"
        eval_time: 33m
        exp_samples:
          - { labels: '{alertname="ReeveFailover",topology="a"}', value: 1 }
          - { labels: '{alertname="ReeveFailover",topology="b"}', value: 1 }

  # A node of `a` is in maintenance, so its finding does not count.
  - interval: 1m
    input_series:
      - { series: reeve_leases_held, values: "1x10" }
      - { series: 'reeve_node_up{topology="a",node="a:1"}', values: "0x10" }
      - { series: 'reeve_node_up{topology="b",node="b:1"}', values: "0x10" }
      - { series: 'reeve_node_up{topology="b",node="b:2"}', values: "0x10" }
      - { series: 'reeve_node_muted{topology="b",node="b:2"}', values: "1x10" }
      - { series: 'reeve_findings{topology="a",rule="unreachable_node",severity="warning"}', values: "0x10" }
      - { series: 'reeve_findings{topology="b",rule="unreachable_node",severity="warning"}', values: "1x10" }
    promql_expr_test:
      - expr: "count by (alertname, topology) (ALERTS)"
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="ReeveNodeDown",topology="b"}', value: 1 }
