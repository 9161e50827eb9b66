timeline:
  - {at: 5s, for: 12s, disk: slow, on: leader}
