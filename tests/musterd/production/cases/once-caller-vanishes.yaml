# A limitation: see docs/musterd/singleton-services.md.
version: 2
description: a claim is granted to a remote caller whose host has lost power
include: [../members.inc.yaml, ../callers.inc.yaml]
env: {until: 10s, shutdown: 40s, duration: 43s}
cluster:
  groups:
    cron:
      files:
        /etc/schedule: {text: sleep 2; call report --wait 45}
timeline:
  # The claim waits for the first leader. Nothing closes the caller's connection.
  - {at: 3s, crash: cron, for: 7s}
expect_failure: jobs_run
