-- SPDX-License-Identifier: Apache-2.0
-- Passes each event to the rules that it concerns.
local cluster = require "raft.cluster"
local elections = require "raft.elections"
local parse = require "raft.lines"
local verdicts = require "raft.verdicts"
local voters = require "raft.voters"

local handlers = {}
for _, part in ipairs {elections, require "raft.storage", require "raft.replication", (require "raft.reads")} do
  for kind, handler in pairs(part.on) do handlers[kind] = handler end
end
local IS_LOADED = {start = true, term = true, vote = true, snapshot = true, entry = true, loaded = true}

local count = 0
local has_silent_leader = false  -- nothing explains the logs of its followers

local function begin(line, e, text)
  count = count + 1
  line.number, line.node, line.at, line.text = count, e.member, e.at, text
  cluster.line = line
end

local function misplaced(n, kind)
  if n.old_log and not IS_LOADED[kind] then return "`raft loaded` must come first" end
  if kind == "loaded" and not n.old_log or n.loads == 0 and kind ~= "start" then
    return "`raft start` must come first"
  end
end

-- Until `raft start`, such a line may just be a part of the node's log.
local function see_line(n, e)
  if not n.reports and not e.data:find("^raft start%s*$") then return end
  local line, mistake = parse(e.data)
  mistake = mistake or misplaced(n, line.kind)
  if mistake then return ("%s printed `%.99s`, but %s"):format(n.name, e.data, mistake) end
  local kind = line.kind == "queued" and "entry" or line.kind
  begin(line, e, e.data)
  cluster.printed[kind] = true
  handlers[line.kind](n, unpack(line))
  n.lines[kind] = line
end

local function see_event(n, e)
  cluster.has_snapshots = cluster.has_snapshots or e.event == "snapshot" or e.event == "restored"
  if e.event == "restart" then
    cluster.restart(n)
  elseif e.event == "op_invoke" then
    local op = cjson.decode(e.data)
    local target = cluster.nodes[op.value or ""]
    if op.f == "remove" then voters.note_change(voters.UNKNOWN) end
    if op.f == "transfer" and target then target.is_transfer_target = true end
  elseif not n.reports then
    n.is_silent = n.is_silent or e.event == "node_ready"
    has_silent_leader = e.event == "leader_elected"
  elseif e.event == "leader_elected" and e.epoch > 0 then
    begin({}, e, "leader " .. e.epoch)
    elections.lead(n, e.epoch)
  elseif e.event == "applied" then
    n.writes = e[1]
  elseif e.event == "restored" then
    begin({}, e, "restored " .. e[1])
    verdicts.demand("no_rollback", e[1] >= n.writes,
      "restores a snapshot of %d writes after it has applied %d", e[1], n.writes)
    n.writes, n.applied = e[1], 0
  end
end

local function finish()
  local all_report = true
  for _, n in pairs(cluster.nodes) do all_report = all_report and n.reports end
  remark("Raft's own rules are not checked for nodes that print no `raft start`; see " ..
    "`muster docs consensus`", all_report)
  if not cluster.printed.start then return true end
  verdicts.note_unchecked()
  if not (voters.fixed or cluster.knows_voters) then
    remark("no `raft` line names the voters, so no quorum is checked once they may have changed")
  end
  return true
end

-- Returns the result of the property `raft_lines`.
return function(e, known_breaks)
  verdicts.known_breaks = known_breaks
  if e.event == "end" then return finish() end
  local n = cluster.nodes[e.member]
  if has_silent_leader or not n then return end
  if e.event == "printed" then return see_line(n, e) end
  see_event(n, e)
end
