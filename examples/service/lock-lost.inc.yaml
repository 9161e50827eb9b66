# Two more faults for the fixed workers, both found by `muster fuzz`.
include: [redis-restarts.inc.yaml]
duration: 70s
timeline:
  - {at: 31s, store: evict, key: leader}
  - {at: 45s, pause: leader, for: 15s}
expect:
  - {at: 70s, leader: any}
