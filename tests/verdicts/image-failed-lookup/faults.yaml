# failure: service_runs.*host not found
# no explore: it crashes nodes at file operations, and these have none
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 400ms, pause: proxy, for: 200ms}
  - {at: 2s, crash: db, for: 1s}
