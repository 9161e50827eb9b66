# Raft's promises, for drivers that keep proposing commands and print `applied COUNT CHECKSUM`.
cluster:
  process: command
  nodes: 3
  config:
    events: {applied: '^applied (\d+) (\d+)'}
    leads: {output: '^leader in term (\d+)', term: 1, until: ^stepped down}
  script: |
    local states = {}
    always("replicas_agree", function(e)
      if e.event ~= "applied" then return end
      states[e[1]] = states[e[1]] or e[2]
      return states[e[1]] == e[2], e.member .. " has another state after " .. e[1] .. " commands"
    end)
    local last = {}
    eventually("replicas_progress", function(e)
      if e.event == "applied" then last[e.member] = e.at end
      if e.event ~= "end" then return end
      for _, node in ipairs {"n1", "n2", "n3"} do
        if e.at - (last[node] or 0) > 5000 then return false, node .. " applies no commands" end
      end
      return true
    end)
always: [replicas_agree]
