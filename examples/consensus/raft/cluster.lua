-- SPDX-License-Identifier: Apache-2.0
-- What the nodes have reported so far.
local Log = require "raft.log"
local voters = require "raft.voters"

local cluster = {
  WINDOW = 1024,  -- committed entries that are remembered
  nodes = {},     -- by name
  printed = {},   -- the kinds of lines that any node has printed
  line = nil,     -- the one that is being checked
  leaders = {},   -- by term
  sent = {},      -- by term: the highest index that its leader has sent
  tainted = {},   -- by term: whether its leader has sent entries of a later term
  entries = {},   -- by index, then term
  chosen = {},    -- by committed index: {term, committed_in}
  configs = {},   -- by committed index: the voters from there on
  commit = 0,     -- the highest commit index
  term = 0,       -- the highest term
}

-- Forgets what a node keeps only in memory.
function cluster.restart(n)
  n.commit, n.applied, n.writes, n.loads = 0, 0, 0, 0
  n.voters = voters.UNKNOWN
  -- A line may come after the voters under which it arose were replaced. So these list all voters
  -- since the node's last commit, and since its term began.
  n.commit_voters, n.term_voters = {n.voters}, {n.voters}
  n.reads, n.heard, n.asked, n.unsent_changes = {}, {}, {}, {}
  n.began_term, n.round, n.leads = nil, nil, nil
end

function cluster.use_voters(n, config)
  if config == n.voters then return end
  if config ~= voters.UNKNOWN then
    cluster.knows_voters = true
    voters.note_change(config)
  end
  n.voters, n.asked = config, {}
  table.insert(n.commit_voters, config)
  table.insert(n.term_voters, config)
  for _, read in pairs(n.reads) do table.insert(read.voters, config) end
end

-- False only if another entry is known to be committed there, or none is.
function cluster.is_committed(index, term)
  local chosen = cluster.chosen[index]
  return index <= cluster.commit and (not chosen or chosen.term == term)
end

function cluster.voters_at(index)
  for i = index, math.max(1, index - cluster.WINDOW), -1 do
    if cluster.configs[i] then return cluster.configs[i] end
  end
  return voters.UNKNOWN
end

-- A node that is ready, but reports nothing, gets the benefit of the doubt.
function cluster.has_stored(name, index, term)
  local n = cluster.nodes[name]
  if not n then return false end
  local log = n.old_log or n.log
  return n.is_silent or log:has(index, term) and log:is_durable(index)
end

for _, name in ipairs(members) do
  cluster.nodes[name] = {
    name = name, term = 0, log = Log.new(),
    -- What a restart must keep. Data that was merely loaded may never have been synced.
    owed = {term = 0, index = 0},
    acked = {term = 0, index = 0},
    ballots = {}, campaigns = {},  -- by term
    lines = {},                    -- the latest of each kind
  }
  cluster.restart(cluster.nodes[name])
end

return cluster
