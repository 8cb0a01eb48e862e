groups:
  - name: reads_recorded
    rules:
      - record: job:requests:double
        expr: 2 * job:requests:sum
  - name: records
    interval: 1h # Unit tests ignore it.
    labels: {team: core, tier: "1"}
    rules:
      - record: job:requests:sum
        expr: sum by (job) (requests)
        labels: {tier: 1.10, note: "{{ no template }}"}
      - record: without_job
        expr: requests
        labels: {job: ""}
  - name: late
    query_offset: 2m
    rules:
      - record: late_requests
        expr: requests
  - name: alerts
    labels: {team: "{{ $labels.job }}-team"}
    rules:
      - &down
        alert: Down
        expr: up == 0
        for: 2m
        labels: {page: yes, zone: "{{ $labels.zone }}"}
        annotations: {since: "{{ query \"time()\" | first | value }}", empty: ""}
      - <<: *down
        alert: Sticky
        for: 0
        keep_firing_for: 2m
        labels: {}
        annotations: {at: "{{ query \"time()\" | first | value }}"}
