# Found by muster fuzz: one_leader_per_epoch
# n3 was elected for epoch 1 (attempt 0), which n1 had won with attempt 0
version: 2
name: scenario-12
include: system.inc.yaml
timeline:
  - {at: 4s, for: 100ms, crash: all}
expect_failure: one_leader_per_epoch
