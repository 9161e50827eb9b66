# The session expires while the consumer works on an entry.
version: 2
include: scenario-deliveries.yaml
timeline:
  - {after: 3500ms, when: accepted, then: 100ms, for: 5s, pause: n1}
expect_failure: jobs_complete
