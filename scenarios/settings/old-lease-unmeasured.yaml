# The old leader has the default lease.
include: old-leader-paused.inc.yaml
name: old-lease-unmeasured
defends: R5, an unmeasured lease of version 0.1.0 counts as that version's default
env: {OLD: 15s}
expect: [{after: 65s, by: 68s, event: leader_elected}]
always: [one_valid_lease]
