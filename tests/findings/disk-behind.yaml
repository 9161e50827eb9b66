# The disks of the followers were slow, and have yet to do what they were given meanwhile when the leader
# goes: the next one's promises wait behind it. Found by muster fuzz.
version: 2
name: disk-behind
description: the failover bound as it is judged, a slow disk is a fault until it has done what it was given
seeds: 1..5
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 4s, renew_every: 800ms, renew_deadline: 2600ms, request_timeout: 250ms,
           poll_every: 400ms, poll_interval: 1s, cooldowns: {safe_mode: 2, cache_purge: 1}}
health:
  n1: [{at: 4s, failed_components: 2, failures_1h: 60}]
  n2: [{at: 4s, failed_components: 2, failures_1h: 60}]
  n3: [{at: 4s, failed_components: 2, failures_1h: 60}]
timeline:
  - {at: 25s, for: 10s, disk: slow, latency: 1438ms, on: followers}
  - {at: 35s, step_down: leader}
eventually: [leader_returns]
