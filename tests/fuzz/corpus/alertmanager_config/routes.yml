global:
  resolve_timeout: 2m
  slack_api_url: https://chat.example.org/SECRET-hook
  smtp_smarthost: SECRET.example.org:25
  smtp_from: SECRET@example.org
route:
  receiver: mail
  group_by: [alertname]
  group_wait: 10s
  routes:
    - match: {alertname: Watchdog}
      receiver: nobody
    - matchers: ['{severity=~"page|critical", env!="test"}']
      receiver: pager
      continue: yes
      group_by: ['...']
      routes:
        - match_re: {job: 'db-\d+'}
          receiver: dba
          group_wait: 0s
    - matchers: [team = shop, 'job !~ batch.*']
      receiver: chat
      routes:
        - matchers: ['zone=""']
        - matchers: ['"k8s.zone"="a, \"b\""']
          receiver: dba
        - match: {code: 500}
          receiver: pager
receivers:
  - name: nobody
  - name: mail
    email_configs: [{to: SECRET@example.org}]
  - name: chat
    slack_configs: [{channel: SECRET, send_resolved: true}]
  - name: pager
    pagerduty_configs: [{routing_key: SECRET}]
  - name: dba
    webhook_configs: [{url: 'https://example.org/SECRET', send_resolved: false}]
inhibit_rules:
  - source_matchers: [severity=critical]
    target_match_re: {severity: warning|critical}
    equal: [job]
