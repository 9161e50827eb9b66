version: 2
description: The policy has only observed who the primary is, and the next leader still knows it.
seeds: 1..3
include: ../../../../examples/failover/primary-fails.yaml
timeline:
  - {at: 35s, crash: all, for: 1s}
  - {at: 35s, health: {n1: {numbers: {writable: UNKNOWN}}}}
always: [policy_state_inherited]
