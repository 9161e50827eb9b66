timeline:
  - {at: 3s, pause: redis, for: 800ms}
