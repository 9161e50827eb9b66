-- SPDX-License-Identifier: Apache-2.0
-- The rules about logs, snapshots and restarts. While a node loads, `old_log` is its previous log.
local Log = require "raft.log"
local cluster = require "raft.cluster"
local demand = require "raft.verdicts".demand
local elections = require "raft.elections"
local voters = require "raft.voters"

local leaders = cluster.leaders
local on = {}

-- Without `config` lines, a node is taken to use the latest voters in its log.
local function derive_voters(n)
  if cluster.printed.config or n.old_log then return end
  local is_complete = cluster.printed.entry and (cluster.printed.snapshot or not cluster.has_snapshots)
  cluster.use_voters(n, is_complete and n.log:voters_at(n.log.last) or voters.UNKNOWN)
end

local function owe(n, index)
  if not n.old_log then n.owed.index = math.max(n.owed.index, index) end
end

local function check_suffix(n)
  demand("snapshot_clears_log", not n.log:conflicts_with_snapshot(),
    "keeps entry %d, which conflicts with its snapshot", n.log.base + 1)
end

function on.start(n)
  n.old_log = n.old_log or n.log
  n.log, n.term, n.vote = Log.new(), 0, nil
  n.reports, n.is_silent = true, false
  n.loads, n.began_term = n.loads + 1, nil
end

function on.loaded(n)
  local old, owed, vote = n.old_log, n.owed, n.vote or {}
  n.old_log = nil
  demand("vote_kept", n.term >= owed.term, "restarts in term %d, but had stored term %d", n.term, owed.term)
  if owed.vote and owed.vote.term == n.term and (vote.term or 0) <= n.term then
    demand("vote_kept", vote.term == n.term and
      (vote.candidate == owed.vote.candidate or vote.candidate == leaders[n.term]),
      "restarts without its vote of term %d", n.term)
  end
  for i = math.max(n.log.base, old.base, 1), owed.index do
    local term = old:term_at(i)
    local may_be_cut = not cluster.printed.cut and not cluster.is_committed(i, term)
    demand("log_kept", not term or may_be_cut or i == n.log.base or n.log:has(i, term),
      "restarts without entry %d, which it had stored", i)
  end
  derive_voters(n)
end

local function truncate(n, from, term)
  demand("append_only", n.leads ~= term, "deletes entry %d while it leads term %d", from, term)
  demand("ack_kept", n.acked.term < term or n.acked.index < from or cluster.tainted[term],
    "deletes entry %d, which it has acknowledged in term %d", from, term)
  for i = from, n.log.last do
    local chosen = cluster.chosen[i]
    -- A leader from before the commit may still overwrite a copy outside the quorum.
    demand("commit_kept",
      not (chosen and n.log:has(i, chosen.term)) or term < chosen.committed_in and i > n.commit,
      "deletes entry %d, which is committed", i)
  end
  n.log:truncate(from)
  n.owed.index = math.min(n.owed.index, from - 1)
  derive_voters(n)
end

function on.cut(n, from, to, term)
  local log = n.log
  from = math.max(from, log.base + 1)
  demand("compaction", to < from or to >= log.last,
    "deletes up to entry %d, but its snapshot ends at %d", to, log.base)
  if from <= log.last and to >= log.last then truncate(n, from, math.max(term or 0, n.term)) end
end

-- No node has reported this entry before. A leader may send one before it stores it.
local function check_origin(n, index, entry)
  local is_bootstrap = entry.term <= 1 and entry.voters and not leaders[entry.term]
  if n.old_log or is_bootstrap then return end
  local may_be_received = not cluster.printed.append or index <= (cluster.sent[entry.term] or 0)
  if not may_be_received then elections.lead(n, entry.term) end
  demand("one_leader", may_be_received or leaders[entry.term] == n.name,
    "creates entry %d in term %d, which it does not lead", index, entry.term)
end

local function add_entry(n, index, term, hash, config)
  local log = n.log
  if config then voters.note_change(config) end
  if index <= log.base then return end
  if log[index] and log[index].term ~= term then truncate(n, index, n.term) end
  local before = log:term_at(index - 1)
  local known = cluster.entries[index] or {}
  local entry = known[term] or {term = term, hash = hash, voters = config, before = before}
  log[index], log.last = entry, math.max(log.last, index)
  demand("log_order", before, "has entry %d, but not the one before", index)
  if not n.old_log then
    demand("log_order", term >= (before or 0), "stores entry %d of term %d after a later term", index, term)
    demand("log_order", term <= n.term or cluster.tainted[n.term],
      "stores entry %d of term %d while it is in term %d", index, term, n.term)
  end
  if known[term] then
    demand("log_matching", entry.hash == hash and entry.voters == config,
      "has other data in entry %d of term %d than was first stored there", index, term)
    -- A library may still repair a crash between storing a snapshot and clearing the log.
    demand("log_matching", entry.before == before or n.old_log and index == log.base + 1,
      "has entry %d of term %d after another entry than its leader", index, term)
  elseif index > cluster.commit - cluster.WINDOW then
    cluster.entries[index], known[term] = known, entry
    check_origin(n, index, entry)
  end
  if config and n.leads == term and not n.old_log then table.insert(n.unsent_changes, index) end
  if config or n.voters == voters.UNKNOWN then derive_voters(n) end
end

function on.entry(n, index, ...)
  add_entry(n, index, ...)
  owe(n, index)
end

function on.queued(n, index, ...)
  add_entry(n, index, ...)
  n.log.unsynced = n.log.unsynced or index
end

function on.synced(n, index, term)
  local log = n.log
  if not (log.unsynced and log.unsynced <= index and log:has(index, term)) then return end
  log.unsynced = index < log.last and index + 1 or nil
  owe(n, index)
end

function on.snapshot(n, index, term, config)
  if cluster.commit == 0 and not next(leaders) then  -- the cluster's initial state
    cluster.commit, cluster.configs[index] = index, config
    cluster.chosen[index] = {term = term, committed_in = 0}
  end
  demand("snapshot_committed", cluster.is_committed(index, term),
    "has a snapshot up to entry %d of term %d, which is not committed", index, term)
  local due = cluster.voters_at(index)
  demand("snapshot_committed", due == config or due == voters.UNKNOWN,
    "has a snapshot up to entry %d with other voters than were committed there", index)
  if index <= n.log.base then return end
  n.log:compact(index, term, config)
  if not cluster.printed.cut and n.log:conflicts_with_snapshot() then n.log:truncate(index + 1) end
  owe(n, index)
  derive_voters(n)
end

return {on = on, check_suffix = check_suffix}
