-- SPDX-License-Identifier: Apache-2.0
-- Declares Raft's rules as properties. See `muster docs raft-rules`.
local rules = {}  -- both a list, and by name without the prefix

-- needs: the kinds of lines without which it is not checked. shows: further kinds that a failure
-- quotes. cases: the ways to break it that `known_breaks` can name.
local function rule(name, needs, shows, text, cases)
  rules[name] = {name = "raft_" .. name, check = invariant("raft_" .. name), needs = needs,
                 shows = needs .. " " .. shows, text = text, cases = cases or ""}
  table.insert(rules, rules[name])
end

rule("vote_kept", "term", "vote grant start",
  "a node's term never falls, and its vote in a term never changes")
rule("stored_first", "term vote", "request",
  "a node stores its term and vote before a message reveals them")
rule("stale_term", "term", "request append",
  "a node accepts only requests of its own term")
rule("vote_up_to_date", "entry request grant", "prerequest",
  "a vote or pre-vote goes only to a log that is as up to date as the voter's")
rule("honest_candidate", "term entry request", "",
  "a candidate does not overstate its log")
rule("refusal", "term vote entry request deny", "config",
  "a vote is refused only for the term, another vote, a better log, a leader or a non-voter")
rule("only_voters_campaign", "request", "prerequest config",
  "a candidate is a voter in its latest or its latest committed configuration", "transfer")
rule("prevote_keeps_term", "term vote", "prerequest",
  "only a candidate begins a new term")
rule("prevote_counts", "prerequest pregranted", "config",
  "a node that wins two rounds of pre-votes in a row campaigns")
rule("elected_by_quorum", "term vote grant", "deny config",
  "a leader has the votes of a quorum of its voters, cast in its term")
rule("leader_completeness", "entry commit", "grant",
  "a new leader has every entry that was committed in an earlier term")
rule("one_leader", "term", "append",
  "only the leader of a term creates or sends entries in it")
rule("handover", "term entry handover", "ack",
  "a leader tells a node to campaign only once that node has its whole log", "new_voter")

rule("append_only", "term entry", "",
  "a leader never deletes its entries")
rule("log_matching", "entry", "append",
  "entries of one index and term have the same data and the same predecessor")
rule("log_order", "term entry", "append",
  "a log has no holes, and its terms neither fall nor exceed the node's term")
rule("log_kept", "entry", "synced ack cut start",
  "a restart keeps the stored log and snapshot")
rule("sends_own_log", "term entry append", "",
  "a leader sends only the log that it has in its term", "deposed")
rule("ack_stored", "term entry ack", "append synced",
  "a follower acknowledges only stored entries, which match the leader's")
rule("ack_kept", "term entry ack", "append",
  "a follower keeps the entries that it has acknowledged in its term")

rule("commit_is_final", "entry commit", "ack config",
  "a leader commits only an entry of its own term that a quorum has stored")
rule("commit_kept", "term entry commit", "append",
  "a committed entry is never deleted, other than by compaction")
rule("state_machine_safety", "entry commit", "append apply",
  "nodes commit and apply only the entry that a leader has committed at that index")
rule("no_rollback", "", "commit apply snapshot",
  "while a node runs, its commit index and state machine never go back")

rule("snapshot_committed", "entry commit snapshot", "config",
  "a snapshot has the term and voters of a committed index")
rule("snapshot_clears_log", "entry snapshot cut", "append",
  "installing a snapshot leaves no entries that conflict with it")
rule("compaction", "entry cut", "snapshot",
  "compaction never passes the stored snapshot")

rule("one_change", "entry commit append", "config",
  "a leader changes the voters only once the previous change is committed")
rule("change_after_commit", "entry commit append", "config",
  "a leader changes the voters only once it has committed an entry of its term")
rule("quorums_overlap", "", "entry config",
  "the quorums of successive configurations overlap")
rule("config_from_log", "entry config", "snapshot cut",
  "a node uses the voters that its log gives")

rule("read_index", "commit ask read", "",
  "a read sees all that was committed when it began")
rule("read_quorum", "term ask heard read", "config",
  "a leader serves a read only if a quorum has answered since it began", "non_voters")

return rules
