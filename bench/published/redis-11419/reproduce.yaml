timeline:  # long enough to include a reply to INFO
  - {at: 15s, dns: fail, for: 11s}
