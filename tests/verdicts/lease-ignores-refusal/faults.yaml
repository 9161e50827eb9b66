# failure: brief_overlap.*both led
# no explore: no node has files
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 2500ms, pause: leader, for: 6s}
