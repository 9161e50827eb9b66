# failure: no_lost_items.*such as "item\d+x"
# tier: slow
version: 2
include: [scenario.yaml]
timeline:
  - {at: 500ms, pause: app, for: 200ms}
  - {at: 4s, crash: app, for: 1s}
