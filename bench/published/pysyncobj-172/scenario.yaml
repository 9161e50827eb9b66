version: 2
duration: 45s
allow: [{reason: child_crash}, {reason: dead_thread}]
cluster:
  process: command
  nodes: 3
  config:
    time: virtual
    run: [python3, raft_voter.py]
    restart_after: 1s
    events: {follows: 'the leader is (\w+)'}
    resolver: hosts
    tcp: ideal
    root: shared
    port: auto
    slow_stop: fail
  script: |
    local of = {n1 = "None", n2 = "None", n3 = "None"}
    eventually("leader_agreed", function(e)
      if e.event == "follows" then of[e.member] = e[1] end
      return e.event == "end" and of.n1 ~= "None" and of.n1 == of.n2 and of.n2 == of.n3,
        ("the nodes follow %s, %s and %s"):format(of.n1, of.n2, of.n3)
    end)
disk: {model: durable}
