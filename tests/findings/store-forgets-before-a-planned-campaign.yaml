# A limit of `authority: store`. Redis loses everything just after an election, and is back before another candidate has
# polled again. That one campaigns as it had planned, and leads beside the first. Found by muster fuzz.
version: 1
name: store-forgets-before-a-planned-campaign
defends: a Redis that is trusted must keep its keys
seeds: 1..40
duration: 25s
cluster: {nodes: 3, config: {authority: store, lease_ttl: 6s, heartbeat_every: 1200ms}}
timeline:
  - {at: 20s, step_down: leader}
  - {after: 20s, when: leader_elected, pause: leader}
  - {after: 20s, when: leader_elected, store: flushall}
expect_failure: {one_valid_lease: sometimes}
