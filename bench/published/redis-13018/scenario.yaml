# Once a node knows an owner for every slot, it always does.
version: 2
duration: 30s
cluster:
  process: command
  nodes: [operator]
  config:
    run: [python3, failover_operator.py]
    events: {counted_slots: '(\w+) knows the owners of (\d+) slots'}
  groups:
    redis:
      nodes: 6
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
    create:
      after: [redis]
      run:  # this fails if the cluster exists already
        - sh
        - -c
        - redis-cli --cluster create `seq -f redis%g:6379 6` --cluster-replicas 1 --cluster-yes || true
      ready: {exits: true}
  script: |
    local complete = {}
    always("slots_owned", function(e)
      if e.event == "restart" then complete[e.member] = nil end
      if e.event ~= "counted_slots" then return end
      if e[2] == 16384 then complete[e[1]] = true end
      return e[2] == 16384 or not complete[e[1]], e[1] .. " has " .. 16384 - e[2] .. " slots without an owner"
    end)
always: [slots_owned]
