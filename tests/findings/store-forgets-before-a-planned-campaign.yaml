# Redis loses everything just after an election, and is back before another candidate has
# polled again. That one campaigns as it had planned, and must be refused. Found by muster fuzz.
version: 2
name: store-forgets-before-a-planned-campaign
description: R1, an acquire fails if the store has changed since the last poll
seeds: 1..40
duration: 25s
cluster: {nodes: 3, config: {authority: store, lease_ttl: 6s, heartbeat_every: 1200ms}}
timeline:
  - {at: 20s, step_down: leader}
  - {after: 20s, when: leader_elected, pause: leader}
  - {after: 20s, when: leader_elected, store: flushall}
always: [one_valid_lease]
