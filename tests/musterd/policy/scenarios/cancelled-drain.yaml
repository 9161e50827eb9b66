version: 2
description: A Redis outage cancels a granted drain. The policy sees that, and drains before it restarts.
seeds: 1..5
duration: 100s
cluster:
  config:
    policy: {name: drain, grace: 5s}
    poll_interval: 2s
    cooldowns: {drain: 1h, restart: 20s, undrain: 5s}  # the cancelled drain costs none
  script: |
    local drained = {}
    always("drained_first", function(e)
      if e.event == "target_ended" and e.action == "drain" and e.result == "success" then
        drained[e.subject] = true
      elseif e.event == "target_started" and e.action == "restart" then
        return drained[e.subject] == true, e.subject .. " is restarted while in service"
      end
    end)
targets:
  balancer: {runs: default, takes: 3s}
  machines: {runs: restart, takes: 5s, heals: subject}
timeline:
  - {at: 20s, health: {n2: {system: FAILED}}}
  - {when: action_prepared, store: crash, for: 18s}
expect:
  - {result: cancelled, action: drain}
always: [drained_first, grants_have_outcomes]
