// SPDX-License-Identifier: Apache-2.0

// The `raft` lines of docs/reference/consensus.md. A Ready has nearly all that they need.
package main

import (
	"hash/crc32"
	"math"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"kv"
)

func nameOf(id uint64) string { return kv.Peers[id-1] }

func votersOf(members *pb.ConfState) string {
	if len(members.VotersOutgoing) > 0 {
		return kv.List(names(members.VotersOutgoing)) + "|" + kv.List(names(members.Voters))
	}
	return kv.List(names(members.Voters))
}

func addStored(l *kv.Lines, ready raft.Ready) {
	if state := ready.HardState; !raft.IsEmptyHardState(state) {
		l.Changed("term", "term", state.GetTerm())
		if state.GetVote() != raft.None {
			l.Changed("vote", "vote", state.GetTerm(), nameOf(state.GetVote()))
		}
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		m := ready.Snapshot.Metadata
		l.Add("snapshot", m.GetIndex(), m.GetTerm(), votersOf(m.ConfState))
	}
	for _, e := range ready.Entries {
		change := "-"
		if e.GetType() != pb.EntryNormal {
			change = "change"
		}
		l.Add("entry", e.GetIndex(), e.GetTerm(), crc32.ChecksumIEEE(e.Data), change)
	}
}

func (s *storage) addLoaded(l *kv.Lines) {
	all := raft.Ready{Snapshot: kv.Must(s.Snapshot())}
	all.HardState, _, _ = s.InitialState()
	if first, last := kv.Must(s.FirstIndex()), kv.Must(s.LastIndex()); first <= last {
		all.Entries = kv.Must(s.Entries(first, last+1, math.MaxUint64))
	}
	l.Add("start")
	addStored(l, all)
	l.Add("loaded")
	l.Changed("commit", "commit", all.HardState.GetCommit())
}

// reportCut comes before the Ready is saved, because the node may crash in between.
func (s *storage) reportCut(ready raft.Ready) {
	from := uint64(math.MaxUint64)
	if !raft.IsEmptySnap(ready.Snapshot) {
		from = ready.Snapshot.Metadata.GetIndex() + 1
	} else if len(ready.Entries) > 0 {
		from = ready.Entries[0].GetIndex()
	}
	if last := kv.Must(s.LastIndex()); from <= last {
		kv.ReportLine("cut", from, last, ready.HardState.GetTerm())
	}
}

func addMessage(l *kv.Lines, m *pb.Message) {
	to, term := nameOf(m.GetTo()), m.GetTerm()
	switch kind := m.GetType(); {
	case m.GetReject() && kind == pb.MsgVoteResp:
		l.Add("deny", to, term)
	case m.GetReject():
	case kind == pb.MsgVote:
		l.Add("request", to, term, m.GetIndex(), m.GetLogTerm())
	case kind == pb.MsgPreVote:
		l.Add("prerequest", to, term, m.GetIndex(), m.GetLogTerm())
	case kind == pb.MsgVoteResp:
		l.Add("grant", to, term)
	case kind == pb.MsgPreVoteResp:
		l.Add("pregrant", to, term)
	case kind == pb.MsgApp:
		index, last := m.GetIndex(), m.GetLogTerm()
		for _, e := range m.Entries {
			index, last = e.GetIndex(), e.GetTerm()
		}
		l.Changed("append"+to, "append", to, term, index, last, m.GetCommit())
	case kind == pb.MsgHeartbeat:
		l.Changed("heartbeat"+to, "append", to, term, 0, 0, 0)
	case kind == pb.MsgSnap:
		l.Add("append", to, term, m.Snapshot.Metadata.GetIndex(), m.Snapshot.Metadata.GetTerm(), 0)
	case kind == pb.MsgAppResp:
		l.Changed("ack", "ack", to, term, m.GetIndex())
	}
}

// reportSaved comes after the Ready is saved, and before its messages are sent.
func reportSaved(ready raft.Ready) {
	kv.Report(func(l *kv.Lines) {
		// The same Ready may have entries from after the transfer was aborted.
		for _, m := range ready.Messages {
			if m.GetType() == pb.MsgTimeoutNow {
				l.Add("handover", nameOf(m.GetTo()), m.GetTerm())
			}
		}
		addStored(l, ready)
		if !raft.IsEmptyHardState(ready.HardState) {
			l.Changed("commit", "commit", ready.HardState.GetCommit())
		}
		for _, m := range ready.Messages {
			addMessage(l, m)
		}
		for _, read := range ready.ReadStates {
			l.Add("read", crc32.ChecksumIEEE(read.RequestCtx), read.Index)
		}
		for _, e := range ready.CommittedEntries {
			l.Add("apply", e.GetIndex(), e.GetTerm())
		}
	})
}

func reportAsk(id []byte) { kv.Report(func(l *kv.Lines) { l.Ask(crc32.ChecksumIEEE(id)) }) }

func (n *node) reportReceived(m *pb.Message) {
	switch kind := m.GetType(); {
	case kind == pb.MsgHeartbeatResp:
		kv.Report(func(l *kv.Lines) { l.Heard(nameOf(m.GetFrom())) })
	case kind == pb.MsgPreVoteResp && !m.GetReject() && n.Status().Lead == raft.None:
		kv.ReportLine("pregranted", nameOf(m.GetFrom()), m.GetTerm())
	}
}
