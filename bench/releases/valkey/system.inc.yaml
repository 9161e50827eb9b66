# Sentinel does not promise to keep writes. It promises that an epoch has one failover leader, and
# that Sentinels and servers converge on one primary once they can communicate.
include: ../../../examples/servers/redis-sentinel.inc.yaml
duration: 90s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  nodes: [observer]
  config:
    run: [python3, observer.py]
    events: {view: '^(converged|diverged): (.*)'}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  groups:
    sentinel:
      events:
        new_epoch: '\+new-epoch (\d+)'
        try_failover: '\+try-failover'
        elected: '\+elected-leader'
      root: shared
      port: auto
      slow_stop: fail
    redis: {root: shared, port: auto, slow_stop: fail}
  script: |
    local current, tried, winner, view = {}, {}, {}, {}
    always("one_failover_per_epoch", function(e)
      if e.event == "new_epoch" then current[e.member] = e[1] end
      if e.event == "try_failover" then tried[e.member] = current[e.member] end
      if e.event ~= "elected" then return end
      local epoch = tried[e.member]
      if winner[epoch] then return winner[epoch] .. " and " .. e.member .. " won epoch " .. epoch end
      winner[epoch] = e.member
      return true
    end)
    eventually("converges", function(e)
      if e.event == "view" then view = {e[1], e[2]} end
      if e.event == "end" then return view[1] == "converged", view[2] or "no output" end
    end)
disk: {model: durable}
# Sentinels first have to discover each other. After a pause, they stay passive for 30 s (TILT).
fuzz: {nodes: [redis1, redis2, redis3, sentinel1, sentinel2, sentinel3], from: 5s, until: 30s}
