version: 2
duration: 60s
timeline:
  - {at: 5s, crash: n7}
  - {at: 6s, restart: old}
