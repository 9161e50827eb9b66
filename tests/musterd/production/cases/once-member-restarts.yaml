version: 2
description: a call is retried if its member stops between the grant and the start of the job
include: [../members.inc.yaml, ../callers.inc.yaml]
env: {until: 14s, shutdown: 22s, duration: 26s}
cluster:
  groups:
    cron:
      files:
        /etc/schedule:
          text: |
            sleep 8
            for number in 1 2 3 4 5 6 7 8; do
              call job$number --api n1:8008 &
              sleep 0.01
            done
timeline:
  - {when: job_granted, stop: n1, for: 2s}
expect: [{event: job_ran, count: 8}]
