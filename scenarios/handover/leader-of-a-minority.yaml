# The followers lose the store right after the leader has prepared an action: nobody can hold it.
# It is given up with the leadership, and has its one end. It never ran, so it costs no cooldown.
include: handover.inc.yaml
name: leader-of-a-minority
description: R16, a leader without a majority starts nothing, and gives up what it has prepared
tags: [handover, partition]
duration: 300s
timeline:
  - {at: 29500ms, for: 45s, partition: [[followers], [store]]}
  - {at: 29600ms, trigger: safe_mode, on: leader}
expect:
  - {by: 30s, after: 29500ms, event: action_prepared, count: 1}
  - {at: 74s, target: modes, accepted: 0}
  - {by: 75s, result: cancelled, action: safe_mode, count: 1}
  - {by: 82s, target: modes, at_least: 1}
always: [one_terminal_record]
