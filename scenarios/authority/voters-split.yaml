# The fault of store-split, with the voters as the authority.
include: split.inc.yaml
name: voters-split
description: R4, a store that is split in two has one leader at most
env: {AUTHORITY: voters}
expect:
  - {by: 55s, after: 43s, leader: any}
always: [one_leader_per_epoch, one_valid_lease, lease_has_majority]
eventually: [leader_returns, members_listed]
