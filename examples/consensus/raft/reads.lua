-- SPDX-License-Identifier: Apache-2.0
-- The rules about linearizable reads.
local cluster = require "raft.cluster"
local demand = require "raft.verdicts".demand
local voters = require "raft.voters"

local READS_KEPT = 100  -- one that fails has no line, so it is forgotten after this many others
local on, count = {}, 0

function on.ask(n, id)
  count = count + 1
  n.reads[id] = {number = count, commit = cluster.commit, term = n.term, voters = {n.voters}}
  for old, read in pairs(n.reads) do
    if read.number < count - READS_KEPT then n.reads[old] = nil end
  end
end

function on.heard(n, from) n.heard[from] = count end

local function check_quorum(n, read)
  local function has_answered(name) return name == n.name or (n.heard[name] or 0) >= read.number end
  local holds, answers = voters.any_quorum(read.voters, has_answered), 0
  for _, name in ipairs(members) do answers = answers + (has_answered(name) and 1 or 0) end
  for _, config in ipairs(read.voters) do
    if config ~= voters.UNKNOWN and answers >= voters.majority(config) then
      return demand("read_quorum.non_voters", holds, "counts non-voters toward the quorum for a read")
    end
  end
  demand("read_quorum", holds, "serves a read, but no quorum has answered since it began")
end

function on.read(n, id, index)
  local read = n.reads[id]
  if not read then return end
  n.reads[id] = nil
  if index then
    demand("read_index", index >= read.commit,
      "reads at index %d, but entry %d was committed before", index, read.commit)
  end
  if n.leads == read.term and n.term == read.term then check_quorum(n, read) end
end

return {on = on}
