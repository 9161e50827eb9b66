# The fault of store-record-forgotten, with the voters as the authority.
include: record-forgotten.inc.yaml
name: voters-record-forgotten
description: R5, a store that forgets the leader record makes no second leader
env: {AUTHORITY: voters}
expect:
  - {by: 52s, after: 31s, leader: {not: old}}
always: [one_leader_per_epoch, one_valid_lease, lease_has_majority]
eventually: [leader_returns, members_listed]
