# Once faults are over, a cluster client's commands succeed again.
version: 2
include: ../../../examples/servers/redis-cluster.inc.yaml
duration: 45s
cluster:
  nodes: [client]
  config:
    run: [node, cluster_counter.js]
    restart_after: 1s
    events: {answered: '^counter', changed: '^status (\w+)', looked_up: '^lookup (\w+)'}
  groups:
    redis: {nodes: 3}
  script: |
    local last, status, lookup = 0, "new", "is pending"
    eventually("commands_resume", function(e)
      if e.event == "answered" then last = e.at end
      if e.event == "changed" then status = e[1] end
      if e.event == "looked_up" then lookup = e[1] end
      return e.event == "end" and e.at - last < 5000,
        "no reply in 5 s; the client is " .. status .. ", and its last lookup " .. lookup
    end)
eventually: [commands_resume]
