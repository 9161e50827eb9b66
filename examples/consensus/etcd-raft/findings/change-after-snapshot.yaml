# A follower with a slow disk gets a snapshot while it has yet to apply an older change of voters.
version: 2
include: ../scenario.yaml
seeds: 2..5
parameters:
  known_breaks: all  # some seeds would end at `raft_config_from_log` instead of the panic
  request: '{f = id % 2 == 0 and "add" or "remove", key = "cluster", value = "n3"}'
cluster: {config: {env: {SNAPSHOT_ENTRIES: 4, TRAILING_ENTRIES: 1}}}
workload: {vary: false, concurrency: 6, every: 1ms..100ms}
timeline:
  - {at: 2s, for: 8s, disk: slow, on: n3, latency: 60ms}
lenient: true
expect_failure: {service_runs: sometimes}
