-- SPDX-License-Identifier: Apache-2.0
-- Configurations, written as "n1,n2", as "n1,n2|n1,n3" if joint, or as "none". "change" stands for
-- one that is not known.
local voters = {UNKNOWN = "change"}

local initial = {unpack(members)}
table.sort(initial)
voters.fixed = table.concat(initial, ",")  -- nil once the voters may have changed

function voters.note_change(config)
  if config ~= voters.fixed then voters.fixed = nil end
end

function voters.has(config, name)
  return ("," .. config:gsub("|", ",") .. ","):find("," .. name .. ",", 1, true) ~= nil
end

local function is_quorum(config, counts)
  for half in config:gmatch("[^|]+") do
    local margin = 0
    for name in half:gmatch("[^,]+") do margin = margin + (counts(name) and 1 or -1) end
    if margin <= 0 then return false end
  end
  return true
end

-- Whether the nodes for which counts(name) holds may be a quorum of one of these configurations.
function voters.any_quorum(configs, counts)
  for _, config in ipairs(configs) do
    if config == voters.UNKNOWN then config = voters.fixed end
    if not config or is_quorum(config, counts) then return true end
  end
  return false
end

function voters.majority(config) return math.floor(select(2, config:gsub("[^,]+", "")) / 2) + 1 end

-- Two majorities can avoid each other if the nodes of both sets suffice for both.
local function majorities_overlap(old, new)
  local nodes = 0
  for _, name in ipairs(members) do
    if voters.has(old, name) or voters.has(new, name) then nodes = nodes + 1 end
  end
  return voters.majority(old) + voters.majority(new) > nodes
end

function voters.overlap(old, new)
  if voters.has(new, "none") then return false end
  if old == voters.UNKNOWN or old == "none" then return true end
  for old_half in old:gmatch("[^|]+") do
    for new_half in new:gmatch("[^|]+") do
      if majorities_overlap(old_half, new_half) then return true end
    end
  end
  return false
end

return voters
