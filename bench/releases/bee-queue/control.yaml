# Wrong on purpose: nobody checks for stalled jobs.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {IGNORE_STALLED: 1}}
timeline:
  - {when: accepted, then: 300ms, for: 100ms, crash: n1}
