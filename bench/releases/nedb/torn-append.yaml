# Found by muster fuzz: no_lost_items
# the final read by n1 lacks 1 of 11 acknowledged items, such as 13
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 1
workload: {operations: {read: 0}}  # a read would compact the file
timeline:
  - {at: 2s, for: 2s, disk: full, on: n1}
expect_failure: no_lost_items
