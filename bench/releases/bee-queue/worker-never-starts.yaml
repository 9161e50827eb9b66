# The 16th request is the first check for stalled jobs.
version: 2
include: system.inc.yaml
timeline:
  - {when: out.request, nth: 16, reset: n1}
expect_failure: jobs_complete
