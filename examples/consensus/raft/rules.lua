-- SPDX-License-Identifier: Apache-2.0
-- Declares Raft's rules as properties. See `muster docs consensus`.
local rules = {}  -- both a list, and by name without the prefix

-- needs: the kinds of lines without which it is not checked. shows: further kinds that a failure
-- quotes. cases: the ways to break it that `known_breaks` can name.
-- The comment on each rule gives its sections in Ongaro's dissertation, or says that it is ours.
local function rule(name, needs, shows, text, cases)
  rules[name] = {name = "raft_" .. name, check = invariant("raft_" .. name), needs = needs,
                 shows = needs .. " " .. shows, text = text, cases = cases or ""}
  table.insert(rules, rules[name])
end

rule("vote_kept", "term", "vote grant start",  -- 3.3, 3.4, 3.8
  "a node's term never falls, and its vote in a term never changes")
rule("stored_first", "term vote", "request",  -- 3.8
  "a node stores its term and vote before a message reveals them")
rule("stale_term", "term", "request append",  -- 3.3
  "a node accepts only requests of its own term")
rule("vote_up_to_date", "entry request grant", "prerequest",  -- 3.6.1, 9.6
  "a vote or pre-vote goes only to a log that is as up to date as the voter's")
rule("honest_candidate", "term entry request", "",  -- ours
  "a candidate does not overstate its log")
rule("refusal", "term vote entry request deny", "config",  -- ours
  "a vote is refused only for the term, another vote, a better log, a leader or a non-voter")
rule("only_voters_campaign", "request", "prerequest config",  -- ours, from 4.2.2
  "a candidate is a voter in its latest or its latest committed configuration", "transfer")
rule("prevote_keeps_term", "term vote", "prerequest",  -- 3.3, 9.6
  "only a candidate begins a new term")
rule("prevote_counts", "prerequest pregranted", "config",  -- ours
  "a node that wins two rounds of pre-votes in a row campaigns")
rule("elected_by_quorum", "term vote grant", "deny config",  -- 3.4, 4.3
  "a leader has the votes of a quorum of its voters, cast in its term")
rule("leader_completeness", "entry commit", "grant",  -- 3.6
  "a new leader has every entry that was committed in an earlier term")
rule("one_leader", "term", "append",  -- 3.4, 3.6.1
  "only the leader of a term creates or sends entries in it")
rule("handover", "term entry handover", "ack",  -- 3.10
  "a leader tells a node to campaign only once that node has its whole log", "new_voter")

rule("append_only", "term entry", "",  -- 3.5
  "a leader never deletes its entries")
rule("log_matching", "entry", "append",  -- 3.5
  "entries of one index and term have the same data and the same predecessor")
rule("log_order", "term entry", "append",  -- 3.5, B.3
  "a log has no holes, and its terms neither fall nor exceed the node's term")
rule("log_kept", "entry", "synced ack cut start",  -- 3.8, 5.1
  "a restart keeps the stored log and snapshot")
rule("sends_own_log", "term entry append", "",  -- ours, from 3.5
  "a leader sends only the log that it has in its term", "deposed")
rule("ack_stored", "term entry ack", "append synced",  -- 3.5, 3.8
  "a follower acknowledges only stored entries, which match the leader's")
rule("ack_kept", "term entry ack", "append",  -- 3.5, 3.6.3
  "a follower keeps the entries that it has acknowledged in its term")

rule("commit_is_final", "entry commit", "ack config",  -- 3.6.2, 3.8
  "a leader commits only an entry of its own term that a quorum has stored")
rule("commit_kept", "term entry commit", "append",  -- 3.5
  "a committed entry is never deleted, other than by compaction")
rule("state_machine_safety", "entry commit", "append apply",  -- 3.6.3
  "nodes commit and apply only the entry that a leader has committed at that index")
rule("no_rollback", "", "commit apply snapshot",  -- 3.6.3, 3.8
  "while a node runs, its commit index and state machine never go back")

rule("snapshot_committed", "entry commit snapshot", "config",  -- 5.1
  "a snapshot has the term and voters of a committed index")
rule("snapshot_clears_log", "entry snapshot cut", "append",  -- 5.1
  "installing a snapshot leaves no entries that conflict with it")
rule("compaction", "entry cut", "snapshot",  -- 5.1
  "compaction never passes the stored snapshot")

rule("one_change", "entry commit append", "config",  -- 4.1
  "a leader changes the voters only once the previous change is committed")
rule("change_after_commit", "entry commit append", "config",  -- errata of chapter 4
  "a leader changes the voters only once it has committed an entry of its term")
rule("quorums_overlap", "", "entry config",  -- 4.1, 4.3
  "the quorums of successive configurations overlap")
rule("config_from_log", "entry config", "snapshot cut",  -- 4.1
  "a node uses the voters that its log gives")

rule("read_index", "commit ask read", "",  -- 6.4
  "a read sees all that was committed when it began")
rule("read_quorum", "term ask heard read", "config",  -- 6.4
  "a leader serves a read only if a quorum has answered since it began", "non_voters")

return rules
