timeline:
  - {at: 10s, reset: all, silent: true}
