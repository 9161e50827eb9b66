timeline:
  - {at: 10s, exec: n4, run: leave, may_fail: true}
  - {at: 20s, exec: n1, run: [serf, force-leave, n4]}
