# The store has forgotten the epochs, and the disks of the voters have them.
include: epochs-forgotten.inc.yaml
name: store-epochs-forgotten
description: R2, an epoch that the store forgets is not given out again
env: {AUTHORITY: store}
always: [one_leader_per_epoch]
