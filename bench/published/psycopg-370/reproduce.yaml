stretch: {at: 5s, by: 15m}
timeline:  # longer than two of the pool's `reconnect_timeout`s of 5 minutes
  - {at: 5s, for: 12m, stop: postgres}
