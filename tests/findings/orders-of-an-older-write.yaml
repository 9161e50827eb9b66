# The disk of n3 does not sync, and the power fails: of two words that it had written to one place the older one is
# there. `orders_stand_twice` took the newer one for it. Found by muster fuzz.
version: 2
name: orders-of-an-older-write
description: after a crash a place is known when it has been written again
seeds: 1..20
duration: 30s
cluster: {nodes: 3, config: {recovery_policies: {}}}
timeline:
  - {at: 10s, dry_run: true}
  - {at: 16s, for: 5s, disk: error}
  - {at: 17s, dry_run: false}
  - {at: 17s, dry_run: true}
  - {at: 20s, for: 1s, crash: leader}
