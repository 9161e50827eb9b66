-- SPDX-License-Identifier: Apache-2.0
-- The rules of the caretaker. Written by a language model. Times are in ms.
local PATIENCE, GRACE, SNOOZE, LIMIT = 12000, 10000, 20000, 80
local NEWS = 9000 -- the greatest age of a sample, and a second
local NOTICED = 20000 -- a leader that stays in office cannot miss a period of this length

local was_full, had_failed = invariant "was_full", invariant "had_failed"
local left_alone, tried_twice = invariant "left_alone", invariant "tried_twice"

local elected, is_lost = 0, false
local full, failed, snoozed, out, compactions = {}, {}, {}, {}, {}

-- Keeps when a condition last ended, and when it began after a period that must have been noticed.
local function follow(conditions, member, holds, at)
  local c = conditions[member] or {ended = -NOTICED}
  if holds and not c.holds and at - c.ended >= NOTICED then
    c.began, c.absent_from = at, c.ended
  elseif c.holds and not holds then
    c.ended = at
  end
  c.holds = holds
  conditions[member] = c
end

local function has_lasted(c, length, at)
  if not c or not c.began or (not c.holds and at > c.ended + NEWS) then
    return false
  end
  return at >= c.began + length - 100 or (c.absent_from > 0 and elected > c.absent_from)
end

local function check_reason(action, subject, reason, at)
  if snoozed[subject] and snoozed[subject] > elected then
    left_alone(at >= snoozed[subject] + SNOOZE - 100, subject .. " is disturbed during a snooze")
  end
  if action == "compact" then
    was_full(has_lasted(full[subject], PATIENCE, at), subject .. " is compacted too early")
  elseif reason:find("it is down") then
    had_failed(has_lasted(failed[subject], GRACE, at), subject .. " is evacuated too early")
  elseif reason:find("no space") then
    local c = compactions[subject]
    tried_twice(not c or c.failures >= 2 or elected > c.since,
                subject .. " is evacuated without two failed compactions in a row")
  end
end

always("one_out", function(e)
  if e.event == "leader_elected" then
    elected = e.at
  elseif e.event == "policy_state" then
    is_lost = is_lost or e.data:find("^lost") ~= nil
  elseif e.event == "health_set" then
    follow(full, e.member, tonumber(e.data:match("number.used=(%d+)") or 0) > LIMIT, e.at)
    follow(failed, e.member, not e.data:find("failed=0") or e.data:find("system=FAILED") ~= nil,
           e.at)
  elseif e.event == "policy_accepted" and e.data:find("^snooze") then
    snoozed[e.data:match(" (%S+)")] = e.at
  elseif e.event == "action_ended" and e.action == "compact" then
    local c = compactions[e.subject] or {failures = 0, since = 0}
    compactions[e.subject] = e.result == "success" and {failures = 0, since = e.at}
                             or {failures = c.failures + 1, since = c.since}
  elseif e.event == "action_prepared" then
    check_reason(e.action, e.subject, e.data, e.at)
  elseif e.event == "target_ended" and e.action == "admit" and e.result == "success" then
    out[e.subject] = nil
  elseif e.event == "target_started" and e.action == "evacuate" and not is_lost then
    out[e.subject] = true
    for member in pairs(out) do
      if member ~= e.subject then
        return false, e.subject .. " is evacuated while " .. member .. " is out"
      end
    end
    return true
  end
end)
