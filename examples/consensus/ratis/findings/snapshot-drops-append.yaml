# After the pause, n1 gets entries and a snapshot at once, and never appends again. It is a race, so
# another JVM may need another seed.
version: 2
include: ../scenario.yaml
seeds: 2000001
timeline:
  - {at: 3.562s, for: 3.797s, pause: n1}
lenient: true
expect_failure: recovery
