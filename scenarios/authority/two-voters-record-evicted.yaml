# Two voters trust Redis by default. It evicts the record of a leader that is briefly paused. The follower waits, and
# the leader, which knows that the lost lease is its own, takes a new one as soon as it resumes.
version: 2
name: two-voters-record-evicted
description: R1, a vanished record is waited out by everybody but its owner
tags: [authority, pause, loss]
seeds: 1..20
duration: 60s
cluster: {nodes: 2, voters: 2, config: {authority: store}}
assumptions: {consistent_store: false}  # an eviction does not break it, so everything is checked
timeline:
  - {at: 25s..28s, pause: leader, as: owner, for: 5s}
  - {when: pause, store: evict, key: leader}
expect:
  - {after: 30s, by: 35s, event: leader_elected, of: owner}
  - {event: leader_elected, count: 2}
always: [one_valid_lease]
