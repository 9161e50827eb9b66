version: 2
duration: 15s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: 3
  config:
    time: virtual
    run: [python3, raft_counter.py]
    restart_after: 1s
    events: {committed: 'commit index (\d+) -> (\d+)'}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  script: |
    always("commit_index_grows", function(e)
      if e.event == "committed" then return e[2] > e[1], "from " .. e[1] .. " back to " .. e[2] end
    end)
disk: {model: durable}
