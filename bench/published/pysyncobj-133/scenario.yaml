# A node that has applied the addition of a member lists that member.
version: 2
duration: 25s
cluster:
  process: command
  nodes: 3
  config:
    run: [python3, growing_cluster.py]
    restart_after: 1s
    events: {checked: '^the new member is (\w+)$'}
  script: |
    local notes = {}
    always("members_known", function(e)
      if e.event == "restart" then notes[e.member] = " after a restart" end
      if e.event ~= "checked" then return end
      return e[1] == "listed", e.member .. " does not list the new member" .. (notes[e.member] or "")
    end)
always: [members_known]
