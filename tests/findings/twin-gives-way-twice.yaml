# Three processes of one name, two of which hear no channel. One of these has joined, gives way for the record of the
# first, and is a newcomer again: as such it may give way to the third.
version: 2
name: twin-gives-way-twice
description: twin_refuses
seeds: 2
duration: 50s
cluster: {nodes: 3, config: {lease_ttl: 6s, heartbeat_every: 600ms, vote_ttl: 8s}}
assumptions: {unique_ids: false}
timeline:
  - {at: 10s, for: 12s, partition: [[n3], [store]]}
  - {at: 10s, disk: slow, latency: 10s, on: n3}
  - {at: 10.8s, for: 19.1s, pause: n2}
  - {at: 22s, for: 13s, pause: n3}
  - {at: 30s, twin: n3}
  - {at: 35.4s, reset: followers, silent: true, connection: subscription}
  - {at: 40s, twin: n3}
