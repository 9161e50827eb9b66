# Common part of scenarios about the claims of `musterctl once`. `target_started`: a caller is told to start its job.
# Never run by itself.
version: 2
seeds: 1..20
duration: 50s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, heartbeat_every: 800ms, vote_ttl: 3s, work_items: 8, work_timeout: 1s}
network: {latency: 1ms..5ms}
eventually: [work_ends]
