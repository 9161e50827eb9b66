# The old lease is longer than the default, and the operator says so.
include: old-leader-paused.inc.yaml
name: old-lease-stated
defends: R5, a lease of version 0.1.0 counts as old_lease_ttl
env: {OLD: 30s, STATED: 30s}
expect: [{after: 80s, by: 83s, event: leader_elected}]
always: [one_valid_lease]
