-- SPDX-License-Identifier: Apache-2.0
-- The rules about appends, commits and changes of the voters.
local cluster = require "raft.cluster"
local demand = require "raft.verdicts".demand
local elections = require "raft.elections"
local storage = require "raft.storage"
local voters = require "raft.voters"

local leaders = cluster.leaders
local on = {}
local acks = {}  -- by term and node: the highest index that it has acknowledged

local function choose(index, entry, term)
  cluster.chosen[index] = entry and {term = entry.term, committed_in = term}
  -- A change that takes effect when it is applied has its own `config` line.
  if entry and entry.voters and not (entry.voters == voters.UNKNOWN and cluster.printed.config) then
    cluster.configs[index] = entry.voters
  end
  local old = index - cluster.WINDOW
  cluster.chosen[old], cluster.entries[old], cluster.configs[old] = nil, nil, nil
end

local function had_quorum_in(n, term, index)
  return leaders[term] == n.name and acks[term] and voters.any_quorum(n.commit_voters, function(name)
    return name == n.name or (acks[term][name] or 0) >= index
  end)
end

-- The node is the first to call this index committed. It may have lost leadership, restarted, or
-- been elected again since it decided that.
local function advance_commit(n, index)
  local term = n.log:term_at(index)
  local is_bootstrap = term and term <= 1 and not next(leaders)
  demand("state_machine_safety", term, "commits entry %d, which it does not have", index)
  if term and not is_bootstrap then
    demand("state_machine_safety", n.last_led and n.last_led >= term,
      "commits entry %d, which no leader has committed", index)
    demand("commit_is_final", term == n.last_led or had_quorum_in(n, term, index),
      "commits entry %d of term %d by counting replicas in a later term", index, term)
    demand("commit_is_final",
      voters.any_quorum(n.commit_voters, function(name) return cluster.has_stored(name, index, term) end),
      "commits entry %d, which no quorum has stored", index)
  end
  for i = cluster.commit + 1, math.min(index, n.log.last) do choose(i, n.log[i], n.last_led or 0) end
  cluster.commit = index
end

function on.commit(n, index)
  demand("no_rollback", index >= n.commit, "lowers its commit index from %d to %d", n.commit, index)
  demand("state_machine_safety", index <= n.log.last, "commits entry %d, which it does not have", index)
  for i = math.max(n.commit, n.log.base) + 1, math.min(index, cluster.commit, n.log.last) do
    demand("state_machine_safety", cluster.is_committed(i, n.log:term_at(i)),
      "commits another entry %d than its leader", i)
  end
  if index > cluster.commit then advance_commit(n, index) end
  if index > n.commit then n.commit_voters = {n.voters} end
  n.commit = index
end

function on.apply(n, index, term)
  demand("no_rollback", index > n.applied, "applies entry %d after entry %d", index, n.applied)
  demand("state_machine_safety", cluster.is_committed(index, term),
    "applies entry %d of term %d, which is not committed", index, term)
  n.applied = index
end

local function check_overlap(old, new, index)
  demand("quorums_overlap", voters.overlap(old or voters.UNKNOWN, new),
    "has voters in entry %d whose quorums need not overlap the previous ones", index)
end

function on.config(n, config, index)
  n.applies_changes = index ~= nil
  if index then
    local first = cluster.configs[index] or config
    demand("config_from_log", first == config or first == voters.UNKNOWN,
      "has other voters after entry %d than another node", index)
    check_overlap(cluster.voters_at(index - 1), config, index)
    cluster.configs[index] = config
  end
  cluster.use_voters(n, config)
end

-- This waits until the change is sent, when the leader has reported its commit index.
local function check_change(n, index)
  local entry = n.log[index]
  if not (entry and entry.voters) then return end
  local old, previous = n.log:voters_at(index - 1)
  demand("one_change", previous <= cluster.commit,
    "changes the voters in entry %d before the change at %d is committed", index, previous)
  if entry.voters == voters.UNKNOWN or entry.voters == old then return end
  local latest = cluster.chosen[cluster.commit]
  -- Joint consensus is safe without this rule.
  demand("change_after_commit", (entry.voters .. (old or "")):find("|") or latest and latest.term >= entry.term,
    "changes the voters in entry %d before it has committed in term %d", index, entry.term)
  check_overlap(old, entry.voters, index)
end

function on.append(n, _, term, index, last_term, commit)
  elections.lead(n, term)
  demand("one_leader", leaders[term] == n.name, "sends as the leader of term %d, which it does not lead", term)
  cluster.sent[term] = math.max(cluster.sent[term] or 0, index)
  if commit > cluster.commit then advance_commit(n, commit) end
  while n.unsent_changes[1] and n.unsent_changes[1] <= index do
    check_change(n, table.remove(n.unsent_changes, 1))
  end
  if n.term > term then  -- a message may leave late, but not with what the node has learned since
    demand("sends_own_log.deposed", last_term <= term,
      "sends entry %d of term %d as the deposed leader of term %d", index, last_term, term)
    cluster.tainted[term] = cluster.tainted[term] or last_term > term
  elseif index > 0 then
    demand("sends_own_log", index < n.log.base or (n.log:term_at(index) or term) == last_term,
      "sends entry %d of term %d, which is not in its log", index, last_term)
  end
end

local function check_voters(n)
  local due, index = n.log:voters_at(n.log.last)
  if n.applies_changes or not due or n.voters == voters.UNKNOWN then return end
  local snapshot, config = n.lines.snapshot, n.lines.config
  local is_reverted = snapshot and config and snapshot[3] == n.voters and
    snapshot.number < config.number and (not n.lines.ack or n.lines.ack.number < snapshot.number)
  demand("config_from_log", due == n.voters,
    is_reverted and "goes back to the voters of a snapshot, although it has a change up to entry %d"
      or "uses other voters than those of entry %d", math.max(index, n.log.base))
end

function on.ack(n, to, term, index)
  if index == 0 then return end
  local leader = cluster.nodes[to]
  demand("stored_first", n.term >= term, "acknowledges entries before it has stored term %d", term)
  demand("stale_term", leaders[term] == to or not (leaders[term] or leader.lines.append),
    "accepts entries in term %d from %s, which does not lead it", term, to)
  if n.term ~= term then return end
  demand("ack_stored", n.log:is_durable(index), "acknowledges entry %d, which it has not stored", index)
  local due = leader.term == term and leader.log:term_at(index)
  demand("ack_stored", not due or n.log:has(index, due),
    "acknowledges entry %d, which differs from its leader's", index)
  n.acked = {term = term, index = math.max(index, n.acked.term == term and n.acked.index or 0)}
  acks[term] = acks[term] or {}
  acks[term][n.name] = n.acked.index
  n.owed.index = math.max(n.owed.index, index)
  storage.check_suffix(n)
  check_voters(n)
end

return {on = on}
