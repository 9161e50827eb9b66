# failure: linearizable
version: 2
include: [scenario.yaml]
timeline:
  - {at: 100ms, disk: slow, on: n1, latency: 100ms, for: 6s}
  - {when: file.written, after: 2s, then: 450ms, crash: n1, for: 10ms}
