# The client reconnects while Redis is busy with a script.
version: 2
include: system.inc.yaml
timeline:
  - {at: 3s, for: 2s, store: answer, error: BUSY}
  - {at: 3s, reset: n1}
expect_failure: jobs_complete
