timeline:
  - {at: 10s, store: demote}
