# The members change while the leader loads a snapshot for a follower.
version: 2
include: scenario-members.yaml
seeds: 2000129
schedule:
  - {at: 4.818s, seed: 2000156}
timeline:
  - {at: 4.81874s, for: 10.181s, stall: all, by: 1.572s, call: read, point: after}
  - {at: 4.81874s, for: 10.181s, stall: all, by: 413ms, call: send}
  - {at: 4.81874s, for: 10.181s, stall: all, by: 62.861ms, call: write}
  - {at: 4.81874s, for: 10.181s, stall: all, by: 102ms, call: rename, point: after}
expect_failure: service_runs
