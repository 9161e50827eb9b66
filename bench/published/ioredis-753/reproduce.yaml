timeline:  # the client looks the name up again once it has lost all connections
  - {at: 5s, dns: fail, for: 3s}
  - {at: 6s, reset: client}
