# Found by muster fuzz: no_lost_items
# the final drain by n1 lacks 1 of 9 acknowledged items, such as 13
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 5
timeline:
  - {at: 600ms, disk: error, fails: syncs, on: n1, for: 4s}
expect_failure: no_lost_items
