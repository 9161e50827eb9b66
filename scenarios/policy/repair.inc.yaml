# n2 fails, and the built-in test policy isolates and repairs it.
version: 2
tags: [policy]
seeds: 1..10
duration: 150s
cluster:
  config: {policy: {name: self_test}, poll_interval: 2s, cooldowns: {isolate: 5s, repair: 5s}}
  script: |
    local isolated = {}
    always("isolated_first", function(e)
      if e.event == "target_ended" and e.action == "isolate" and e.result == "success" then
        isolated[e.subject] = true
      elseif e.event == "target_started" and e.action == "repair" then
        return isolated[e.subject] == true, e.subject .. " is repaired before its isolation"
      end
    end)
targets:
  balancer: {runs: isolate, takes: 2s}
  machines: {runs: repair, takes: 4s, heals: subject, harms: subject}
timeline:
  - {at: 40s, health: {n2: {system: FAILED}}}
always: [isolated_first]
