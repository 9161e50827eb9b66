timeline:
  - {at: 5s, crash: worker, for: 2s}
