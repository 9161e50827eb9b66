# failure: service_runs.*charged twice
# no explore: a crash causes no HTTP error
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, answer: payments, error: 503, for: 1s}
  - {at: 3s, answer: payments, error: 504, for: 1s}
