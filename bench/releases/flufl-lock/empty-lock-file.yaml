# Found by muster fuzz: lock_is_taken_again
# never true in the final 40000 ms without faults: nobody gets the lock
version: 2
name: scenario-errors-1
include: scenario-errors.yaml
seeds: 1
timeline:
  - {when: leader_elected, crash: n1, disk: torn, keeps: metadata, for: 1s}
expect_failure: lock_is_taken_again
