version: 2
description: a call moves on from a listed member that answers, but has just lost Redis
include: [../members.inc.yaml, ../callers.inc.yaml]
cluster:
  groups:
    cron:
      files:
        /etc/schedule:
          text: |
            sleep 10
            call long &
            call short --wait 12 &
timeline:
  - {at: 9900ms, partition: [[leader], [store]], for: 25s}
expect: [{event: job_ran, count: 2}]
