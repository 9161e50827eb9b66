version: 2
description: A reload starts a rolling restart, which takes one zone at a time.
seeds: 1..3
duration: 3m
cluster:
  nodes: 4
  voters: 3
  config:
    policy: {name: rolling}
    labels: {n1: {zone: a}, n2: {zone: b}, n3: {zone: a}, n4: {zone: b}}
    poll_interval: 2s
    cooldowns: {restart: 1s}
  configs: {next: {policy: {revision: 1}}}
  script: |
    local zone = {n1 = "a", n2 = "b", n3 = "a", n4 = "b"}
    local back_at = {}  -- a member is out from the start of its restart until 3 s after a success
    always("one_zone_at_a_time", function(e)
      if e.event == "target_ended" and e.action == "restart" and e.result == "success" then
        back_at[e.subject] = e.at + 3000
      elseif e.event == "target_started" and e.action == "restart" then
        back_at[e.subject] = math.huge
        for other, at in pairs(back_at) do
          if zone[other] ~= zone[e.subject] and at > e.at then
            return false, e.subject .. " restarts while " .. other .. " is out in another zone"
          end
        end
        return true
      end
    end)
targets:
  machines: {runs: restart, takes: 3s, heals: subject, harms: subject, recovers_in: 3s..10s}
timeline:
  - {at: 30s, reload: all, config: next}
expect:
  - {event: target_started, action: restart, count: 4}
always: [one_zone_at_a_time]
