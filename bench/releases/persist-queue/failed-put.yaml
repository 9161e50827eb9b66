# Found by muster fuzz: no_lost_items
# the final drain by n1 lacks 1 of 11 acknowledged items, such as 13
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 10
timeline:
  - {at: 234ms, for: 3s, disk: full, on: n1}
expect_failure: no_lost_items
