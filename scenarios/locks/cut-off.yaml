# The holder loses its connection to Redis. Its renewal fails after 500 ms, so it stops before the key expires: this
# lock is safe as long as that timeout is short. With a client that waits for ever, the default of many, it is not.
include: [locks.inc.yaml]
name: cut-off
description: a holder that cannot renew must stop before its lock expires
seeds: 1..20
cluster: {process: token.lua}
timeline:
  - {when: leader_elected, then: 1500ms, for: 5s, partition: [[leader], [store]]}
always: [one_leader]
