# failure: service_runs.*no slot is left
# no explore: it needs a burst, not a crash
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 3400ms, pause: backend, for: 1500ms}
  - {at: 3500ms, every: 1us, count: 14, exec: client, run: workload.1, may_fail: true}
