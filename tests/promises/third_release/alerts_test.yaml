# promtool 3.5.3 passes these tests. To compare again: promtool test rules alerts_test.yaml
rule_files: [alerts.yaml]
group_eval_order: [records, reads_recorded, late, alerts]
fuzzy_compare: true
tests:
  - name: pending, firing and resolved
    input_series:
      - series: up{job="api"}
        values: 1 0 1 0 0 0 0 1 1 1 1
    alert_rule_test:
      - {alertname: Down, eval_time: 4m59s}
      - alertname: Down
        eval_time: 6m30s
        exp_alerts:
          - exp_labels: {job: api, page: "yes", team: api-team}
            exp_annotations: {since: 360, empty: ""}
      - {alertname: Down, eval_time: 7m}
      - alertname: Sticky
        eval_time: 8m
        exp_alerts:
          - exp_labels: {job: api, team: api-team}
            exp_annotations: {at: 360}
      - {alertname: Sticky, eval_time: 9m}
    promql_expr_test:
      - expr: ALERTS{alertname="Down"}
        eval_time: 4m
        exp_samples:
          - labels: ALERTS{alertname="Down", alertstate="pending", job="api", page="yes", team="api-team", zone="{{ $labels.zone }}"}
            value: 1
      - expr: count by (alertstate) (ALERTS{alertname="Down"})
        eval_time: 5m
        exp_samples: [{labels: '{alertstate="firing"}', value: 1}]
      - expr: max by (alertname) (ALERTS_FOR_STATE)
        eval_time: 6m
        exp_samples: [{labels: '{alertname="Down"}', value: 180}, {labels: '{alertname="Sticky"}', value: 60}]
      - {expr: '{__name__=~"ALERTS.*"}', eval_time: 9m}
  - name: recording
    interval: 30s
    input_series:
      - series: requests{job="api"}
        values: 0+1x7 stale
      - series: zeros
        values: 0x10
      - series: latency
        values: "{{count:2 sum:3 buckets:[2]}}"
    promql_expr_test:
      - expr: job:requests:double
        eval_time: 3m
        exp_samples: [{labels: 'job:requests:double{job="api", team="core", tier="1.10", note="{{ no template }}"}', value: 12}]
      - expr: without_job
        eval_time: 1m
        exp_samples: [{labels: 'without_job{team="core", tier="1"}', value: 2}]
      - {expr: job:requests:double, eval_time: 4m}
      - expr: timestamp(late_requests)
        eval_time: 5m
        exp_samples: [{labels: '{job="api"}', value: 180}]
      - expr: count_over_time(zeros[1h])
        eval_time: 5m
        exp_samples: [{value: 11}]
      - expr: latency
        exp_samples: [{labels: latency, histogram: "{{count:2 sum:3 buckets:[2]}}"}]
      - {expr: 0.1 + 0.2, exp_samples: [{value: 0.3}]}
      - {expr: -1 / 0, exp_samples: [{value: -.inf}]}
  - name: input after the last evaluation is not seen
    interval: 30s
    input_series:
      - {series: steps, values: 0+1x5}
    promql_expr_test:
      - {expr: steps, eval_time: 1m30s, exp_samples: [{labels: steps, value: 2}]}
