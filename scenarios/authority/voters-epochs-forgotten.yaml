# The fault of store-epochs-forgotten, with the voters as the authority.
include: epochs-forgotten.inc.yaml
name: voters-epochs-forgotten
description: R3, a store that forgets the epochs gives none out again
env: {AUTHORITY: voters}
always: [one_leader_per_epoch, one_valid_lease, lease_has_majority]
eventually: [leader_returns, members_listed]
