# The same with a target that does not compare: the old holder's write is done after the new one's.
include: [locks.inc.yaml]
name: unfenced
description: a fencing token that nobody compares helps nobody
seeds: 1..20
cluster: {process: fenced.lua}
targets: {table: {runs: write, takes: 10ms, fences: false}}
assumptions: {fencing_targets: false}
timeline:
  - {when: leader_elected, then: 1500ms, for: 5s, pause: leader}
expect_failure: writes_in_order
