# A lock is not broken within its lifetime. The docs require synchronized clocks.
include: ../embedded/lock.inc.yaml
duration: 90s
cluster: {config: {run: [python3, flufl_lock_driver.py]}}
always: [one_leader]
fuzz:
  often: [crash, stop, pause, slow, stall]
  without: [others]
  length: 1ms..2s
  count: 1..6
  until: 50s
