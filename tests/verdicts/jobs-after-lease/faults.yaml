# failure: jobs_within_lease.*after its leadership had ended
# no explore: no node has files
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {when: job_done, nth: 5, pause: leader, for: 14s}
