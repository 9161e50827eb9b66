# Wrong on purpose: tasks are redelivered only after an hour.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {VISIBILITY_TIMEOUT: 3600}}
timeline:
  - {when: accepted, then: 300ms, for: 100ms, crash: n1}
