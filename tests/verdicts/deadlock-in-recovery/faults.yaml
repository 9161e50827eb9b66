# failure: n1 is in a deadlock: 'main' waits for .* 'rebuild' holds
# tier: slow
version: 2
include: scenario.yaml
timeline:
  - {at: 1s, crash: n1, for: 500ms}
