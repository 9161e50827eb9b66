-- SPDX-License-Identifier: Apache-2.0
-- What the actions do to the databases, and the rules of a failover.

-- A promotion may take effect as soon as it starts, but a fence only counts when it has succeeded.
-- A fenced database is stopped, so a late promotion cannot reach it until it is rebuilt.
local promoted, stopped = {}, {}
local reports_writable = {}
always("one_writable", function(e)
  if e.event == "health_set" then
    reports_writable[e.member] = e.data:find("number.writable=1", 1, true) and true
  elseif e.event == "target_ended" and e.action == "fence" and e.result == "success" then
    promoted[e.subject], stopped[e.subject] = nil, true
  elseif e.event == "policy_accepted" and e.data:match("^rejoin ") then
    stopped[e.data:match(" (%S+)")] = nil
  elseif e.event == "target_started" and e.action == "promote" and not stopped[e.subject] then
    promoted[e.subject] = true
    for _, writable in ipairs({promoted, reports_writable}) do
      for other in pairs(writable) do
        if other ~= e.subject and not stopped[other] then
          return false, e.subject .. " is promoted while " .. other .. " may be writable"
        end
      end
    end
    return true
  end
end)

-- Compare the standbys whose health has not changed since the fence. News of a recovery can take a
-- while to reach the leader.
local health, was_fenced, fenced_at = {}, {}, nil
local function is_steady(node)
  local h = health[node]
  return h and h.position and h.at < fenced_at - (h.was_ill and 60000 or 0)
end
always("least_lag", function(e)
  if e.event == "health_set" then
    local is_ill = not e.data:find("system=HEALTHY failed=0", 1, true)
    health[e.member] = {at = e.at, position = tonumber(e.data:match("number.position=(%d+)") or ""),
                      is_ill = is_ill, was_ill = is_ill or (health[e.member] or {}).was_ill}
  elseif e.event == "action_ended" and e.action == "fence" and e.result == "success" then
    was_fenced[e.subject], fenced_at = true, e.at
  elseif e.event == "action_prepared" and e.data:find("least lag") and fenced_at then
    for node, h in pairs(health) do
      if is_steady(e.subject) and is_steady(node) and not h.is_ill and not was_fenced[node]
          and h.position > health[e.subject].position then
        return false, e.subject .. " is chosen, although " .. node .. " has less lag"
      end
    end
    return true
  end
end)
