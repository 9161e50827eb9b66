workload:
  commands: [{on: tests, run: [/app/order.sh]}]
  from: 10s
  until: 17s
  every: 1s..3s
timeline:
  - {at: 11s, for: 3s, pause: ledger}
