# All disks are slow until 35 s, and then have seconds of work before them still. A voter promises n2 a
# pair that n2 has given up long ago, and waits a full lease from then on. The failover bound asks for
# quick disks, so it counts from when that work is done. Found by looking at what muster fuzz draws.
version: 2
name: disks-catch-up
description: a disk that has been slow is well when it has caught up
seeds: 1..20
duration: 60s
lenient: true
cluster:
  process: muster
  nodes: 3
  config: {lease_ttl: 8s, renew_every: 1600ms, renew_deadline: 5333ms, request_timeout: 533ms,
           poll_every: 800ms, heartbeat_every: 1600ms, cooldowns: {cache_purge: 1s}}
targets: {cache: {runs: cache_purge, takes: 10ms}}
timeline:
  - {at: 20s, for: 15s, disk: slow, latency: 3s, on: all}
  - {at: 22s, for: 2s, crash: leader}
  - {at: 27s, trigger: cache_purge, on: all}
  - {at: 29s, trigger: cache_purge, on: all}
  - {at: 32s, trigger: cache_purge, on: all}
  - {at: 34s, trigger: cache_purge, on: all}
  - {at: 35s, restart: all}
eventually: [leader_returns]
