# Found by muster fuzz: jobs_complete
# never true in the final 56481 ms without faults: no job ran in the last 20 s
version: 2
name: scenario-15
include: system.inc.yaml
timeline:
  - {at: 3509ms, for: 10ms, store: crash}
expect_failure: jobs_complete
