# failure: jobs_within_lease.*after its leadership had ended
# no explore: no node has files
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 2s, crash: server, for: 8s}
