network: {latency: 5ms}
timeline:
  - {at: 5s, reset: replica}
  - {at: 5035ms, reset: replica}
