tolerate: 5s
accept:
- id: one-replica:deployment/desk
  up_to: 20min
  because: it is a staging system
- id: no-readiness-probe:deployment/desk
  because: it is a staging system
- id: drain-blocked:poddisruptionbudget/desk
  because: it is a staging system
- id: acks:producer
  because: it is a staging system
