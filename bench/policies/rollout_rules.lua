-- SPDX-License-Identifier: Apache-2.0
-- The rules of a rollout. Written by a language model. Times are in ms.
local SOAK, MAX_ERRORS = 15000, 20
local NEWS = 9000 -- the greatest age of a sample, and a second

local approved, soaked = invariant "approved", invariant "soaked"
local canary_works, peers_are_up = invariant "canary_works", invariant "peers_are_up"
local abort_reverts = invariant "abort_reverts"

local rollout, held = {touched = {}}, false
local bad_since, failed_since = {}, {}
-- A command that was accepted but not stored may or may not survive its leader.
local unstored, unsure = false, false

local function obey(command, member)
  unstored = true
  if command == "start" then
    local left = not unsure and rollout.aborted and next(rollout.touched)
    abort_reverts(not left, tostring(left) .. " was not rolled back after an abort")
    rollout = {canary = member, touched = {}}
  elseif command == "approve" then
    rollout.approved = true
  elseif command == "abort" then
    rollout.aborted = true
  else
    held = command == "hold"
  end
end

local function check_upgrade(subject, at)
  for member, since in pairs(failed_since) do
    peers_are_up(member == subject or at <= since + NEWS,
                 subject .. " is upgraded while " .. member .. " is down")
  end
  if subject ~= rollout.canary then
    approved(rollout.approved == true, subject .. " is upgraded without an approval")
    soaked(at >= (rollout.began or at) + SOAK, subject .. " is upgraded during the soak")
    canary_works(at < (bad_since[rollout.canary] or at) + NEWS,
                 subject .. " is upgraded although the canary is not known to work")
  end
  return not held, subject .. " is upgraded during a hold"
end

always("not_held", function(e)
  if e.event == "policy_accepted" then
    obey(e.data:match("^(%S+) ?(%S*)"))
  elseif e.event == "policy_stored" then
    unstored = false
  elseif e.event == "leader_elected" then
    unsure = unsure or unstored
  elseif e.event == "policy_state" then
    unsure = unsure or e.data:find("^lost") ~= nil
  elseif e.event == "health_set" then
    local errors = tonumber(e.data:match("number.errors=(%d+)") or "")
    local is_bad = not errors or errors > MAX_ERRORS
    bad_since[e.member] = is_bad and (bad_since[e.member] or e.at) or nil
    failed_since[e.member] = e.data:find("system=FAILED") and (failed_since[e.member] or e.at)
  elseif e.event == "action_started" and e.action == "upgrade" then
    rollout.touched[e.subject] = true
    rollout.began = rollout.began or e.at
  elseif e.event == "target_ended" and e.action == "rollback" and e.result == "success" then
    rollout.touched[e.subject] = nil
  elseif e.event == "action_prepared" and e.action == "upgrade" and not unsure then
    return check_upgrade(e.subject, e.at)
  end
end)
