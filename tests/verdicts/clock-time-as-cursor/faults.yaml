# failure: service_runs.*older than the cursor
# no explore: a crash steps no clock
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, clock: api, which: wall, step: -2s}
  - {at: 3s, clock: feed, which: wall, step: -2s}
