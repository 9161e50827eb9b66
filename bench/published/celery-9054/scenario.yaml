version: 2
duration: 60s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [worker]
  config:
    time: virtual
    run: [python3, celery_worker.py]
    restart_after: 1s
    events: {done: task done}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  script: |
    local last = 0
    eventually("tasks_resume", function(e)
      if e.event == "done" then last = e.at end
      return e.event == "end" and e.at - last < 10000, "no task ran in the last 10 s"
    end)
disk: {model: durable}
