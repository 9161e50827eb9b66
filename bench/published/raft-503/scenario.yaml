# The cluster makes progress while at most one node is faulty.
version: 2
duration: 45s
cluster:
  process: command
  nodes: 3
  config:
    run: [raftnode]
    ready: {output: ^ready}
    leads: {output: 'election won: term=(\d+)', term: 1, until: entering follower state}
    events: {applied: '^applied'}
  script: |
    local last = 0
    always("survives_one_bad_node", function(e)
      if e.event ~= "applied" and e.event ~= "end" then return end
      local gap = e.at - last
      last = e.at
      return gap < 10000, "nothing was applied for " .. gap .. " ms"
    end)
always: [survives_one_bad_node]
fuzz: {at_once: 1}
