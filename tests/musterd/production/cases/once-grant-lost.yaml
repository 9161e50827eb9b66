# A limitation: see docs/musterd/singleton-services.md.
version: 2
description: a caller whose grant is lost says that the job may have run nowhere
include: [../members.inc.yaml, ../callers.inc.yaml]
env: {until: 10s, shutdown: 40s, duration: 43s}
cluster:
  groups:
    cron:
      files:
        /etc/schedule: {text: sleep 8; call report --wait 45; call other --wait 45}
timeline:
  - {when: net.sent, of: cron, reset: cron, reply: lost, port: 8008, calls: POST /claim}
expect: [{event: job_granted, count: 2}, {event: job_ran, count: 1}]
