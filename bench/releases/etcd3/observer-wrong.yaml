# Candidates that start together are enough; the bug needs no fault.
version: 2
include: system.inc.yaml
duration: 3s
cluster:
  script: |
    local leader, seen
    always("observer_sees_leader", function(e)
      if e.event == "got" then leader = e.member end
      if e.event == "printed" then seen = e.data:match("Observer sees (n%d)") or seen end
      if e.event == "end" then return seen == leader, leader .. " leads, not " .. seen end
    end)
expect_failure: observer_sees_leader
