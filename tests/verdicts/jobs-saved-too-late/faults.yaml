# failure: no_job_twice
version: 2
include: [scenario.yaml]
timeline:
  - {at: 500ms, pause: n1, for: 1s}
  - {when: job_done, crash: n1, for: 1s}
