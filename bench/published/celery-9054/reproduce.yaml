timeline:
  - {at: 10s, store: crash, for: 1s}
