# failure: recovery.*only when the load stops
# no explore: a crash empties the backlog
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 5s, pause: app, for: 5s}
