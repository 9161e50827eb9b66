# The connection breaks before the queue is ready. Even the driver's own timers stop.
version: 2
include: system.inc.yaml
duration: 2s
cluster:
  script: |
    eventually("event_loop_runs", function(e) return e.event == "printed" and e.at > 1000 end)
timeline:
  - {when: out.request, reset: n1}
expect_failure: event_loop_runs
