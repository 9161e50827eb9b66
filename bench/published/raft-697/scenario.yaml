# Under a bursty load, a replica that has installed a snapshot goes on to apply commands.
version: 2
duration: 45s
cluster:
  process: command
  nodes: 3
  config:
    run: [raftnode]
    ready: {output: ^ready}
    leads: {output: 'election won: term=(\d+)', term: 1, until: entering follower state}
    events: {applied: '^applied (\d+) (\d+)'}
    env: {BURSTS: 1}
  script: |
    local sums, installs = {}, {}
    always("replicas_agree", function(e)
      if e.event ~= "applied" then return end
      sums[e[1]] = sums[e[1]] or e[2]
      return sums[e[1]] == e[2], e.member .. " has another state after " .. e[1] .. " commands"
    end)
    always("no_snapshot_loop", function(e)
      if e.event == "applied" then installs[e.member] = 0 return true end
      if e.event ~= "printed" or not e.data:find("Installed remote snapshot") then return end
      installs[e.member] = (installs[e.member] or 0) + 1
      return installs[e.member] < 20, e.member .. " installed 20 snapshots without applying a command"
    end)
always: [replicas_agree]
