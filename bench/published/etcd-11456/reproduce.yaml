timeline:
  - {at: 5s, pause: client1, for: 7s}
