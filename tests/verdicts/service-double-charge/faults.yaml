# failure: service_runs.*test_a_retry_is_free.*charged again
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, pause: tests, for: 200ms}
  - {at: 2s, crash: payments, for: 1s}
