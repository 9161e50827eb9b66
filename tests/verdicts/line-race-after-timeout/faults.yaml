# failure: service_runs.*signal 6
# no explore: the program has no files
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, stall: n1, place: ["main.c:19", "main.c:20", "absent.c:1"], by: 1s}
  - {at: 2s, pause: n1, for: 3s}
