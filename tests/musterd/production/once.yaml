version: 2
description: every job runs once, whether one caller asks for it or two
include: [members.inc.yaml, callers.inc.yaml]
env: {until: 22s, shutdown: 52s, duration: 56s}
cluster:
  groups:
    cron:
      files:
        /etc/schedule:
          text: |
            for round in 1 2 3 4; do
              sleep 4
              call single$round --wait 45 &
              call double$round --wait 45 &
              call double$round --wait 45 &
            done
store: {replicas: 1}
expect: [{event: job_ran, count: 8}]
