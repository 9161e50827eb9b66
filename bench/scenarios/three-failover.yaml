# A minute with one crash of the leader and its return.
version: 2
name: three-failover
description: the speed of a failover
duration: 60s
cluster: {nodes: 3}
timeline:
  - {at: 30s, crash: leader, as: old}
  - {at: 50s, restart: old}
