# Found by muster fuzz: no_lost_items
# the final drain by n1 lacks 2 of 10 acknowledged items, such as 11
version: 2
name: scenario-deque-errors-1
include: scenario-deque-errors.yaml
seeds: 1
timeline:
  - {at: 2s, disk: error, fails: reads, files: '*.val', on: n1, for: 3s}
expect_failure: no_lost_items
