# Common part of scenarios about work items in dry run. Never run by itself.
version: 2
seeds: 1..20
duration: 60s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, lease_ttl: 4s, heartbeat_every: 800ms, vote_ttl: 3s, work_items: 16, work_timeout: 1s}
  configs: {dry: {dry_run_mode: true}}
network: {latency: 1ms..5ms}
targets: {things: {runs: cache_purge, takes: 10ms}}
eventually: [work_ends]
