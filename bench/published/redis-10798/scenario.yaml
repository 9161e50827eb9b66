# A replica that takes over remains the primary until the next takeover. One that raised its epoch
# is excused, since it may not have known the highest.
version: 2
duration: 30s
cluster:
  process: command
  nodes: [operator]
  config:
    run:
      - sh
      - -c
      - |
        while sleep 4; do
          for n in `shuf -i 1-3`; do  # the primary refuses
            timeout 1 redis-cli -e -h redis$n cluster failover takeover && break
          done
        done
  groups:
    redis:
      nodes: 3
      run: [redis-server, /etc/cluster.conf]
      files:
        /etc/cluster.conf:
          text: |
            dir $(MUSTER_STATE)
            protected-mode no
            save ""
            cluster-enabled yes
            cluster-node-timeout 2000
            repl-diskless-sync-delay 0
      ready: {output: Ready to accept connections}
      stop_timeout: 15s
      events:
        took_over: Taking over the master
        raised_epoch: New configEpoch set
        gave_way: Reconfiguring myself as a replica
    create:
      after: [redis]
      run:
        - sh
        - -c
        - |
          redis-cli -h redis1 cluster addslotsrange 0 16383
          for n in 1 2 3; do redis-cli -h redis$n cluster set-config-epoch `expr 4 - $n`; done
          for replica in redis2 redis3; do
            until redis-cli -e -h $replica cluster replicate `redis-cli -h redis1 cluster myid`; do
              redis-cli -h $replica cluster meet `getent hosts redis1 | cut -d' ' -f1` 6379
              sleep 0.5
            done
          done
      ready: {exits: true}
  script: |
    local latest
    always("takeover_holds", function(e)
      if e.event == "took_over" then latest = e.member end
      if e.member == latest and (e.event == "raised_epoch" or e.event == "restart") then latest = nil end
      if e.event ~= "gave_way" then return end
      return e.member ~= latest, e.member .. " took over without a new epoch, and is a replica again"
    end)
always: [takeover_holds]
