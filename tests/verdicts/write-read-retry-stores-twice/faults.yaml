# failure: no_duplicate_items.*"item\d+x", a duplicate
version: 2
include: [scenario.yaml]
timeline:
  - {at: 500ms, pause: client, for: 200ms}
  - {at: 2s, pause: app, for: 2500ms}
