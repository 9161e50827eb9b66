# The leader dies while its action runs at the target. Nobody knows when that ended, so it counts as
# just ended for whoever takes over: the cooldown begins with the takeover.
include: handover.inc.yaml
name: leader-dies-acting
description: R16, an intent without an end counts as just now for whoever inherits it
tags: [handover, cooldown, crash]
targets: {modes: {takes: 8s}}
timeline:
  - {when: target_started, then: 2s, crash: leader}
expect:
  - {by: 75s, after: 40s, event: ledger_inherited}
  - {at: 104s, target: modes, accepted: 1}
  - {at: 150s, target: modes, accepted: 2}
