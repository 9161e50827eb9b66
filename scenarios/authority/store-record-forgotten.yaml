# The others saw a lease that was never released, so they wait it out.
include: record-forgotten.inc.yaml
name: store-record-forgotten
description: R1, a store that forgets the leader record makes no second leader
env: {AUTHORITY: store}
expect:
  - {after: 46s, by: 50s, event: leader_elected}
  - {after: 46s, by: 50s, leader: {not: old}}
always: [one_valid_lease, lost_lease_awaited]
