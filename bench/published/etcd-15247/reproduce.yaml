timeline:
  - {at: 4s, for: 10s, disk: slow, on: leader}
