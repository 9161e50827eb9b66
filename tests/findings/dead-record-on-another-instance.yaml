# Members watch the record of x1 on one instance until its lease is over, and overwrite it on the
# other. `leader_record_kept` counted from when it came to the other. Found by muster fuzz.
version: 2
name: dead-record-on-another-instance
description: a leader record is as old as when any instance had it first
seeds: 1..30
lenient: true
duration: 30s
cluster: {nodes: 3, config: {heartbeat_every: 3s}}
store: {replicas: 1}
timeline:
  - {at: 10s, store: failover, stay: [n2]}
  - at: 10s
    store: set
    key: '{muster:muster}:leader'
    value: 'H 11 800002eeacd0cc4b 1 x1 0000000000000000e4bcada7acd0cc4b 0 0'
  - {at: 16s, store: rejoin}
  - {at: 17s, store: demote}
