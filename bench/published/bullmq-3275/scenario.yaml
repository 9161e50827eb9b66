# A repeatable job keeps running, also after its worker is upgraded.
version: 2
duration: 60s
cluster:
  process: command
  nodes: [worker]
  config:
    run: [node, repeating_worker.js, bullmq-old]
    restart_after: 1s
    events: {ran: 'ran with (\S+)', polled: '(\d+) scheduled'}
  configs:
    upgraded: {run: [node, repeating_worker.js, bullmq]}
  groups:
    redis:
      run: [redis-server, --dir, $(MUSTER_STATE), --protected-mode, 'no', --appendonly, 'yes', --appendfsync, always]
      ready: {output: Ready to accept connections}
  script: |
    local last, library, scheduled = 0, "nothing", nil
    eventually("job_repeats", function(e)
      if e.event == "ran" then last, library = e.at, e[1] end
      if e.event == "polled" then scheduled = e[1] end
      return e.event == "end" and e.at - last < 10000,
        "no job in 10 s; the last ran with " .. library .. (scheduled == 0 and ", and none is scheduled" or "")
    end)
eventually: [job_repeats]
