# Found by muster fuzz: nobody_is_stuck
# never true in the final 30000 ms without faults: Election of n3 made no progress for 20 s
version: 2
name: scenario-8
include: system.inc.yaml
schedule:
  - {at: 5.134s, seed: 8}
timeline:
  - {at: 6.136s, for: 13.864s, crash: etcd}
expect_failure: nobody_is_stuck
