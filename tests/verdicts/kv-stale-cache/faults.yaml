# failure: linearizable
# no explore: the bug needs a network fault
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, pause: n2, for: 100ms}
  - {at: 2s, partition: [[n1], [n2, db]], for: 6s}
