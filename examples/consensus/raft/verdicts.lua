-- SPDX-License-Identifier: Apache-2.0
-- Reports broken rules, and those that are not checked.
local cluster = require "raft.cluster"
local rules = require "raft.rules"

local QUOTED_MAX, COLUMNS = 6, 8
local verdicts = {known_breaks = {}}

-- The latest lines that bear on a rule: the node's own, and the messages to it.
local function quote_lines(rule, out)
  local current, lines = cluster.line, {}
  for _, name in ipairs(members) do
    for kind in rule.shows:gmatch("%S+") do
      local line = cluster.nodes[name].lines[kind]
      if line and (name == current.node or line[1] == current.node) then table.insert(lines, line) end
    end
  end
  table.sort(lines, function(a, b) return a.number < b.number end)
  table.insert(lines, current)
  for i = math.max(1, #lines - QUOTED_MAX), #lines do
    local line = lines[i]
    table.insert(out, ("%s %.3f s  %s  %.99s")
      :format(line == current and ">" or "|", line.at / 1000, line.node, line.text))
  end
end

local function cell(log, index)
  local entry = log[index]
  if index <= log.base then return index == log.base and "s" .. log.base_term or "s" end
  if not entry then return "." end
  return entry.term .. (entry.voters and "c" or "") .. (log:is_durable(index) and "" or "?")
end

local function draw_logs(index, out)
  local longest = 0
  for _, n in pairs(cluster.nodes) do longest = math.max(longest, n.log.last) end
  local last = math.min(longest, index + 2)
  local function add_row(text_at, ...)
    local row = ("%-4s %4s %6s %4s |"):format(...)
    for i = math.max(1, last - COLUMNS + 1), last do row = row .. (" %4s"):format(text_at(i)) end
    table.insert(out, row)
  end
  table.insert(out, "terms by index (s: snapshot, c: change of voters, ?: not synced)")
  add_row(tostring, "node", "term", "commit", "last")
  for _, name in ipairs(members) do
    local n = cluster.nodes[name]
    add_row(function(i) return cell(n.log, i) end, name, n.term, n.commit, n.log.last)
  end
end

local function can_check(rule)
  -- Snapshots that are not reported would look like holes.
  if cluster.has_snapshots and not cluster.printed.snapshot and rule.needs:find("entry") then
    return false
  end
  if rule.is_exercised then return true end
  for kind in rule.needs:gmatch("%S+") do
    if not cluster.printed[kind] then return false end
  end
  return true
end

-- Checks a rule, named as "rule" or "rule.case". The text follows the node's name. `--known` tells
-- failures apart by that text, so it lists no voters. The logs are shown around its "entry N".
function verdicts.demand(name, holds, text, ...)
  local rule = rules[name] or rules[name:match("^[^.]*")]
  if holds and rule.is_exercised or not can_check(rule) then return end
  rule.is_exercised = true
  if holds then return rule.check(true) end
  if verdicts.known_breaks[rule.name] or verdicts.known_breaks["raft_" .. name] then
    return remark(("raft_%s was broken, which `known_breaks` excuses"):format(name))
  end
  local line, details = cluster.line, {"rule: " .. rule.text}
  local message = line.node .. " " .. text:format(...)
  quote_lines(rule, details)
  draw_logs(tonumber(message:match("entry (%d+)")) or line.index or math.huge, details)
  rule.check(false, message, unpack(details))
end

-- A note for each kind of line, which any run that has such a line refutes.
function verdicts.note_unchecked()
  local needed_by = {}
  for _, rule in ipairs(rules) do
    for kind in rule.needs:gmatch("%S+") do
      needed_by[kind] = needed_by[kind] or {}
      table.insert(needed_by[kind], rule.name)
    end
  end
  needed_by.snapshot = {"the rules about snapshots, or about logs that have one"}
  needed_by.apply = {"which entries are applied"}
  needed_by.pregrant = {"raft_vote_up_to_date for pre-votes"}
  for kind, names in pairs(needed_by) do
    local list = table.concat(names, ", ", 1, math.min(#names, 5))
    if #names > 5 then list = ("%s and %d more"):format(list, #names - 5) end
    remark(("no `raft %s` line, so nothing checks %s"):format(kind, list), cluster.printed[kind])
  end
end

return verdicts
