# The disk that knew of a dry run is lost, and another is in its place. The member cannot know that it
# was told anything, but it sees that it is a voter without a state: it hands nothing out until an
# operator lets it vote again, and so says that the loss is known.
include: ../phases/phases.inc.yaml
name: orders-disk-lost
description: R16, who has lost its disk does not act as if nothing was forbidden
tags: [orders, disk, crash]
seeds: 1..20
assumptions: {durable_voters: false}
cluster: {config: {initial_phase: NOMINAL_OPS, thresholds: {circuit_open_duration: 10}}}
health: {n2: [{at: 30s, circuit_breaker: OPEN}]}
targets: {breaker: {runs: circuit_restart}}
timeline:
  - {at: 20s, dry_run: true, on: n2}
  - {at: 100s, dry_run: false, on: n1}
  - {at: 60s, for: 3s, crash: n2, disk: lost}
  - {at: 2m, voter_init: n2, floor: 5}
expect:
  - {at: 2m, target: breaker, accepted: 0}
  - {by: 2m, after: 63s, result: skipped_dry_run, action: circuit_restart, of: n2, at_least: 1}
  - {target: breaker, at_least: 1}
