timeline:
  - {whenever: holding, of: n1, until: 40s, for: 10s, pause: n1}
