# The leader dies while its action runs; the action is stopped with its lease, and the next leader starts it anew.
include: short-times.inc.yaml
name: crash-acting-long
duration: 26s
health:
  n1: [{at: 6s, failed_components: 3}]
  n2: [{at: 6s, failed_components: 3}]
  n3: [{at: 6s, failed_components: 3}]
targets: {modes: {runs: safe_mode, takes: 12s, busy: always}}
action_on_crash: dies
timeline:
  - {at: 9s..9600ms, crash: leader, disk: cached}
