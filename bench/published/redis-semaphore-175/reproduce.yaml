seeds: 1..12  # only some seeds let n2 take and release the mutex during a pause
timeline:
  - {whenever: holding, of: n1, until: 40s, for: 10s, pause: n1}
