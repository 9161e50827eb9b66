# Nothing tells the upgraded members that the old lease is longer than the default: see docs/musterd/upgrading.md.
include: old-leader-paused.inc.yaml
name: old-lease-not-stated
defends: lowering a long lease during an upgrade needs old_lease_ttl (a limit)
env: {OLD: 30s}
expect_failure: one_valid_lease
