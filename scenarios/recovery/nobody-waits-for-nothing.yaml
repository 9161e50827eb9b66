# Five members fall ill one after the other. Safe mode is entered for one of them at a time, with a cooldown between; whoever
# is next is served when that ends, and not at the next look at the health.
version: 2
name: nobody-waits-for-nothing
description: recovery, a member that is ill and that nothing stands in the way of is served in time
tags: [recovery, cooldown]
seeds: 1..20
duration: 290s
cluster: {nodes: 5, config: {poll_interval: 100s, cooldowns: {safe_mode: 30s}}}
network: {latency: 1ms..5ms}
health:
  n1: [{at: 50s, failed_components: 2}]
  n2: [{at: 55s, failed_components: 2}]
  n3: [{at: 60s, failed_components: 3}]
  n4: [{at: 65s, failed_components: 2}]
  n5: [{at: 70s, failed_components: 2}]
targets: {modes: {runs: safe_mode, takes: 500ms}}
expect:
  - {target: modes, at_least: 1}
always: [block_is_real]
