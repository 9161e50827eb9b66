timeline:
  - {at: 0s, for: 5s, pause: n2}
  - {at: 12s, for: 80s, pause: n1}
