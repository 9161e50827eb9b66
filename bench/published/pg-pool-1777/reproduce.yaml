timeline:  # requests in the queue time out while their new connections are being opened
  - {at: 4s, every: 1us, count: 8, exec: client, run: workload.write, may_fail: true}
  - {at: 5s, for: 2600ms, pause: postgres}
  - {at: 5100ms, every: 1us, count: 8, exec: client, run: workload.write, may_fail: true}
  - {at: 6s, reset: postgres}
