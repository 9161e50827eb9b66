timeline:
  - {at: 0s, for: 4s, pause: n2}
  - {at: 0s, for: 6s, pause: n3}
  - {at: 10s, for: 10s, crash: n2}
