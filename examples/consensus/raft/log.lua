-- SPDX-License-Identifier: Apache-2.0
-- A node's log. `base` is the index of its snapshot, and `last` that of its last entry, or `base`.
-- log[index] is {term, hash, voters, before}, where `before` is the preceding term in its leader's
-- log. Entries from `unsynced` on are not durable yet.
local Log = {}
Log.__index = Log

function Log.new() return setmetatable({base = 0, base_term = 0, last = 0}, Log) end

-- Nil if there is no such entry, or it lies within the snapshot.
function Log:term_at(index)
  if index == self.base then return self.base_term end
  return self[index] and self[index].term
end

function Log:has(index, term) return index < self.base or self:term_at(index) == term end

function Log:is_durable(index)
  return index <= self.base or index <= self.last and index < (self.unsynced or math.huge)
end

-- Positive if it is more up to date than a log that ends with this entry, and negative if less.
function Log:compare(index, term)
  local own = self:term_at(self.last) or 0
  return own == term and self.last - index or own - term
end

-- The voters as of an index, and the index of that change, which is 0 within the snapshot.
function Log:voters_at(index)
  for i = math.min(index, self.last), self.base + 1, -1 do
    if self[i] and self[i].voters then return self[i].voters, i end
  end
  return self.base_voters, 0
end

function Log:conflicts_with_snapshot()
  local first = self[self.base + 1]
  return first and first.before and first.before ~= self.base_term
end

function Log:truncate(from)
  for i = from, self.last do self[i] = nil end
  self.last = from - 1
  if self.unsynced and self.unsynced >= from then self.unsynced = nil end
end

function Log:compact(index, term, voters)
  for i = self.base + 1, math.min(index, self.last) do self[i] = nil end
  self.base, self.base_term, self.base_voters = index, term, voters
  self.last = math.max(self.last, index)
end

return Log
