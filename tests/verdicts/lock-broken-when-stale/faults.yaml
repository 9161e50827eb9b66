# failure: one_leader
# no explore: the bug needs a pause
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, crash: followers, for: 500ms}
  - {at: 3s, pause: leader, for: 6s}
