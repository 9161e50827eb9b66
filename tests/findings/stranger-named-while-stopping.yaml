# A member that is shutting down reads the settings of another cluster, and says so. `stranger_named` took that for a
# mistake.
version: 2
name: stranger-named-while-stopping
description: a member that stops may still tell of another cluster
seeds: 1
duration: 20s
cluster: {nodes: 3, config: {heartbeat_every: 2s, work_items: 16}}
timeline:
  - {at: 10s, stop: n1}
  - at: 10s
    store: set
    key: '{muster:muster}:settings:x1'
    value: 'M 00000000000000007e979a0bb41cec50 lease_ttl=6399 longest=6399 voter=x1:0000000000000001 voter=x2:0000000000000002'
  - at: 10s
    store: set
    key: '{muster:muster}:leader'
    value: 'H 17 80000280b41cec50 1 x1 00000000000000007e979a0bb41cec50 0 0'
