# failure: service_runs.*signal 6
# tier: default
# no fuzz: the fuzzer aims crashes only at lines that the baseline does not reach
# no explore: no file operation lies between the two stores
version: 2
include: [scenario.yaml]
timeline:
  - {at: 500ms, pause: n1, for: 100ms}
  - {when: code.entered, function: credit, nth: 3, crash: n1, disk: cached, for: 1s}
