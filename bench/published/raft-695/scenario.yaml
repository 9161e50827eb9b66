# Replicas agree, and every replica works again after the faults.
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
  script: |
    local sums, last = {}, {}
    always("replicas_agree", function(e)
      if e.event ~= "applied" then return end
      sums[e[1]] = sums[e[1]] or e[2]
      return sums[e[1]] == e[2], e.member .. " has another state after " .. e[1] .. " commands"
    end)
    eventually("replicas_progress", function(e)
      if e.event == "applied" then last[e.member] = e.at end
      if e.event ~= "end" then return end
      for _, node in ipairs {"n1", "n2", "n3"} do
        if e.at - (last[node] or 0) > 3000 then return false, node .. " applies no commands" end
      end
      return true
    end)
always: [replicas_agree]
