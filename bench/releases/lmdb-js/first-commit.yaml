# Found by muster fuzz: no_lost_items
# the final read by n1 lacks 1 of 11 acknowledged items, such as 13
version: 2
name: scenario-1
include: scenario.yaml
seeds: 1
timeline:
  - {when: file.synced, crash: n1, for: 100ms}
  - {at: 2s, crash: n1, for: 100ms}
expect_failure: no_lost_items
