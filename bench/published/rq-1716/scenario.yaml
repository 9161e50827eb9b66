version: 2
include: ../../../examples/servers/redis.inc.yaml
duration: 20s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  nodes: [producer, worker]
  config:
    run: [python3, rq_jobs.py]
    restart_after: 1s
    events: {audited: '^(\d+) missing'}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  script: |
    local streak = 0
    eventually("no_job_lost", function(e)
      if e.event == "audited" then streak = e[1] > 0 and streak + 1 or 0 end
      return e.event == "end" and streak < 4, "a queued job is in no list"
    end)
  groups:
    redis: {root: shared, port: auto, slow_stop: fail}
disk: {model: durable}
