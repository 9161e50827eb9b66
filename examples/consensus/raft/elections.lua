-- SPDX-License-Identifier: Apache-2.0
-- The rules about terms and votes. on.KIND(node, values…) handles a line.
local cluster = require "raft.cluster"
local demand = require "raft.verdicts".demand
local voters = require "raft.voters"

local CAMPAIGNS_KEPT = 32  -- terms, for each node
local nodes, leaders = cluster.nodes, cluster.leaders
local on = {}

-- Each part is by voter.
local function campaign_of(n, term)
  if not n.campaigns[term] then
    for old in pairs(n.campaigns) do
      if old < n.term - CAMPAIGNS_KEPT then n.campaigns[old] = nil end
    end
    n.campaigns[term] = {requests = {}, prerequests = {}, grants = {}}
  end
  return n.campaigns[term]
end

function on.term(n, term)
  if not n.old_log then
    demand("vote_kept", term >= n.term, "stores term %d after term %d", term, n.term)
    n.owed.term = term
    if term > n.term then
      demand("prevote_keeps_term", not n.began_term, "began term %d without campaigning in it", n.term)
      n.began_term = term > math.max(cluster.term, 1)  -- bootstrapping may use term 1
      n.term_voters = {n.voters}
    end
  end
  n.term, cluster.term = term, math.max(cluster.term, term)
end

local function cast(n, term, candidate)
  local first = n.ballots[term] or candidate
  n.ballots[term], n.owed.vote = first, n.vote
  demand("vote_kept", first == candidate, "votes for %s and for %s in term %d", first, candidate, term)
end

function on.vote(n, term, candidate)
  n.vote = {term = term, candidate = candidate}
  if candidate == n.name then n.began_term = nil end
  -- Once a term has a leader, a node may store that in place of its vote.
  if not n.old_log and leaders[term] ~= candidate then cast(n, term, candidate) end
end

local function vote_in(n, term) return n.vote and n.vote.term == term and n.vote.candidate end

local function may_campaign(n)
  if n.voters == voters.UNKNOWN or voters.has(n.voters, n.name) then return true end
  local _, index = n.log:voters_at(n.log.last)
  return index > n.commit and voters.has(n.log:voters_at(index - 1) or "", n.name)
end

local function ask(n, to, requests, index, last_term)
  if n.is_transfer_target then n.transfer_requests, n.is_transfer_target = requests, false end
  local is_transfer = requests == n.transfer_requests
  -- The first request after a change may be older than the change.
  demand(is_transfer and "only_voters_campaign.transfer" or "only_voters_campaign",
    not n.asked[to] or may_campaign(n), "campaigns%s, but is no voter", is_transfer and " after a transfer" or "")
  n.asked[to] = true
  local was_behind = not requests[to] or requests[to].is_behind
  requests[to] = {index = index, term = last_term,
                  is_behind = was_behind and nodes[to].log:compare(index, last_term) > 0}
end

-- The voter decided at some point between the two lines, so the log must be behind at both.
local function check_log(n, request, what, to)
  if not request then return end
  demand("vote_up_to_date", not request.is_behind or n.log:compare(request.index, request.term) <= 0,
    "grants a %s to %s, whose log is behind its own", what, to)
  request.is_behind = false  -- it may repeat the vote
end

function on.request(n, to, term, index, last_term)
  n.began_term = nil
  demand("stored_first", n.term >= term, "asks for votes before it has stored term %d", term)
  if n.term == term and not leaders[term] then
    demand("honest_candidate", n.log:compare(index, last_term) >= 0,
      "claims entry %d of term %d, which is beyond its log", index, last_term)
  end
  ask(n, to, campaign_of(n, term).requests, index, last_term)
end

function on.grant(n, to, term)
  local campaign, stored = campaign_of(nodes[to], term), vote_in(n, term)
  demand("stored_first",
    n.term > term or n.term == term and stored and (stored == to or stored == leaders[term]),
    "grants a vote of term %d before it has stored it", term)
  cast(n, term, to)
  if nodes[to].lines.request and term >= nodes[to].term - CAMPAIGNS_KEPT then
    demand("stale_term", campaign.requests[n.name], "votes in term %d, in which %s did not ask it", term, to)
  end
  check_log(n, campaign.requests[n.name], "vote", to)
  campaign.grants[n.name] = true
end

function on.deny(n, to, term)
  local request = campaign_of(nodes[to], term).requests[n.name]
  if not request or n.term ~= term or leaders[term] or not voters.has(n.voters, to) then return end
  local had_storage_error = n.loads > 1
  demand("refusal", had_storage_error or (vote_in(n, term) or to) ~= to or
    n.log:compare(request.index, request.term) > 0,
    "refuses its vote of term %d to %s without a reason", term, to)
end

function on.prerequest(n, to, term, index, last_term)
  local old = n.round
  if not old or old.term ~= term or old.asked[to] then
    local has_won = old and old.term == term and old.voters == n.voters and n.voters ~= voters.UNKNOWN
      and voters.any_quorum({n.voters}, function(name) return old.granted[name] end)
    -- One win can be lost to a leader's heartbeat.
    demand("prevote_counts", not (has_won and old.follows_win),
      "twice gets a quorum of pre-votes for term %d, but does not campaign", term)
    n.round = {term = term, voters = n.voters, asked = {}, granted = {[n.name] = true},
               follows_win = has_won}
  end
  n.round.asked[to] = true
  ask(n, to, campaign_of(n, term).prerequests, index, last_term)
end

function on.pregrant(n, to, term)
  check_log(n, campaign_of(nodes[to], term).prerequests[n.name], "pre-vote", to)
end

function on.pregranted(n, from, term)
  if n.round and n.round.term == term then n.round.granted[from] = true end
end

function on.handover(n, to, term)
  if n.term ~= term or leaders[term] ~= n.name then return end
  local last = n.log.last
  local before = last > n.log.base and n.log:voters_at(last - 1) or cluster.voters_at(last - 1)
  local is_new = voters.has(n.voters, to) and not voters.has(before, to)
  demand(is_new and "handover.new_voter" or "handover", cluster.has_stored(to, last, n.log:term_at(last)),
    "hands over to %s%s, which lacks entry %d", is_new and "the new voter " or "", to, last)
end

-- The node announces that it leads a term, or acts as if it did. Either may come first.
local function lead(n, term)
  if leaders[term] then return end
  leaders[term], n.leads, n.last_led = n.name, term, math.max(term, n.last_led or 0)
  local grants = campaign_of(n, term).grants
  demand("elected_by_quorum", voters.any_quorum(n.term_voters, function(name)
    if name == n.name then return n.ballots[term] == name or vote_in(n, term) == name end
    return grants[name] or nodes[name] and nodes[name].is_silent
  end), "leads term %d without the votes of a quorum", term)
  for i = math.max(n.log.base, cluster.commit - cluster.WINDOW, 1), cluster.commit do
    local chosen = cluster.chosen[i]
    demand("leader_completeness", not chosen or chosen.committed_in >= term or n.log:has(i, chosen.term),
      "leads term %d without entry %d, which is committed", term, i)
  end
end

return {on = on, lead = lead}
