# failure: service_runs.*app died of an uncaught error.*ConnectionRefusedError
# no explore: the server writes no file, so it has no crash points
version: 2
include: [scenario.yaml]
timeline:
  - {at: 1s, pause: app, for: 200ms}
  - {at: 3s, crash: db, disk: cached, for: 1s}
