version: 2
description: Two members fail together, and are repaired one after the other.
duration: 3m
cluster:
  config: {include: settings.yaml}
  script: |
    local drained
    always("never_two_drained", function(e)
      if e.event == "target_started" and e.action == "drain" then
        local other = drained ~= e.subject and drained
        drained = e.subject
        return not other, e.subject .. " is drained while " .. tostring(other) .. " still is"
      elseif e.event == "target_ended" and e.action == "undrain" and e.result == "success" then
        drained = drained ~= e.subject and drained
      end
    end)
    local out = {}
    always("drained_first", function(e)
      if e.event == "target_ended" and e.action == "drain" and e.result == "success" then
        out[e.subject] = true
      elseif e.event == "target_started" and e.action == "undrain" then
        out[e.subject] = nil
      elseif e.event == "target_started" and e.action == "restart" then
        return out[e.subject] == true, e.subject .. " is restarted while in service"
      end
    end)
targets:
  balancer: {runs: default, takes: 3s}
  machines: {runs: restart, takes: 5s, heals: subject, harms: subject, recovers_in: 2s..12s}
timeline:
  - {at: 40s, health: {n2: {system: FAILED}, n3: {system: FAILED}}}
expect:
  - {result: success, action: undrain, count: 2}
always: [never_two_drained, drained_first]
