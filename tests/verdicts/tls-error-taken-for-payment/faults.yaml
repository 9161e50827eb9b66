# failure: service_runs.*never charged
# no explore: a crash causes no HTTP error
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, answer: psp, error: 504, for: 1s}
  - {at: 3s, answer: psp, error: 503, for: 1s}
