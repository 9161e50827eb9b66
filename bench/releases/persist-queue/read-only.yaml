# Found by muster fuzz: no_lost_items
# the final drain by n1 lacks 2 of 2 acknowledged items, such as 1
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 23
timeline:
  - {at: 417ms, disk: read_only, on: n1, for: 3.816s}
expect_failure: no_lost_items
