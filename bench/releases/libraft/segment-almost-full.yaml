# Each command leaves 8 bytes of its segment free.
version: 2
include: system.inc.yaml
cluster:
  config: {env: {COMMAND_BYTES: 8144}}
timeline:
  - {at: 3100ms, for: 100ms, crash: n1, disk: cached}
expect_failure: service_runs
