# The lock of scenarios/locks/own-clock.lua without any fault: `hunt` starts from here for a bug in that script. The lock
# trusts Redis, so no fault that is drawn makes Redis forget a key.
include: ../../scenarios/locks/locks.inc.yaml
name: own-clock-stock
description: what muster fuzz starts from holds without faults
cluster: {process: ../../scenarios/locks/own-clock.lua}
fuzz:
  often: [crash, pause, partition, partition_one_way, reset, reset_silent, store_lose_reply]
  without: [others]
always: [one_leader]
