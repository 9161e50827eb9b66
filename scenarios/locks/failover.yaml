# The master dies before it has told its replica of the new lock; the replica is promoted and gives the lock away again.
# What helps: several Redis that know nothing of one another (redlock.lua), or fencing tokens.
include: [locks.inc.yaml]
name: failover
description: a replica that lags behind gives the lock to a second member
seeds: 1..20
cluster: {process: token.lua}
store: {replicas: 1, lag: 500ms}
timeline:
  - {when: leader_elected, store: failover}
expect_failure: one_leader
