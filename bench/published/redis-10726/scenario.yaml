# A replica that lost its connection continues from the backlog, unless either server restarted.
version: 2
duration: 20s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: [writer]
  config:
    time: virtual
    run: [redis-cli, -h, primary, -r, "-1", -i, "0.5", incr, counter]
    restart_after: 1s
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  groups:
    primary:
      run:
        - sh
        - -c
        - exec redis-server --dir "$MUSTER_STATE" --protected-mode no --repl-timeout 3
          --repl-ping-replica-period 1 --repl-diskless-sync-delay 0
      ready: {output: Ready to accept connections}
      root: shared
      port: auto
      slow_stop: fail
    replica:
      after: [primary]
      run: [sh, -c, 'exec redis-server --dir "$MUSTER_STATE" --repl-timeout 3 --replicaof primary 6379']
      events:
        booted: Redis is starting
        copying: 'Full resync from master: (\w+)'
        copied: Finished with success
      root: shared
      port: auto
      slow_stop: fail
  script: |
    local offered, held  -- replication IDs; the primary gets a new one when it restarts
    always("one_full_copy", function(e)
      if e.event == "booted" then held = nil end
      if e.event == "copied" then held = offered end
      if e.event == "copying" then
        offered = e[1]
        return offered ~= held, "the replica copies the whole data set again"
      end
    end)
disk: {model: durable}
