// SPDX-License-Identifier: Apache-2.0

// The `raft` lines of docs/reference/consensus.md, from wrappers around the stores and the transport.
package main

import (
	"hash/crc32"
	"io"
	"math/rand"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"
	bolt "github.com/hashicorp/raft-boltdb/v2"

	"kv"
)

var watched atomic.Pointer[raft.Raft]

// newWatchedRaft is raft.NewRaft with all wrappers.
func newWatchedRaft(c *raft.Config, state *machine, store *bolt.BoltStore,
	snapshots raft.SnapshotStore, transport *raft.NetworkTransport) *raft.Raft {
	s := &watchedStore{BoltStore: store, SnapshotStore: snapshots}
	t := watchedTransport{transport, make(chan raft.RPC)}
	if list, _ := s.List(); len(list) > 0 {
		s.newest = *list[0]
	}
	tell(s.addAll)
	watched.Store(kv.Must(raft.NewRaft(c, watchedMachine{state}, s, s, s, t)))
	go t.forward()
	return watched.Load()
}

func votersOf(members raft.Configuration) string {
	return kv.List(kv.Names(func(name string) bool { return isVoter(members, name) }))
}

// tell prints the state that has no callback, and then the caller's lines.
func tell(add func(l *kv.Lines)) {
	kv.Report(func(l *kv.Lines) {
		if r := watched.Load(); r != nil {
			commit := r.CommitIndex()
			l.Changed("config", "config", votersOf(r.GetConfiguration().Configuration()))
			l.Changed("commit", "commit", commit)
		}
		add(l)
	})
}

func tellLine(words ...any) { tell(func(l *kv.Lines) { l.Add(words...) }) }
func nothing(*kv.Lines)     {}

type watchedMachine struct{ *machine }

func (m watchedMachine) Apply(e *raft.Log) any {
	tellLine("apply", e.Index, e.Term)
	return m.machine.Apply(e)
}

type watchedStore struct {
	*bolt.BoltStore
	raft.SnapshotStore
	writing sync.Mutex        // keeps the lines in the order of the writes
	newest  raft.SnapshotMeta // a failing disk may not list it
}

func addEntries(l *kv.Lines, entries ...*raft.Log) {
	for _, e := range entries {
		change := "-"
		if e.Type == raft.LogConfiguration {
			change = votersOf(raft.DecodeConfiguration(e.Data))
		}
		l.Add("entry", e.Index, e.Term, crc32.ChecksumIEEE(e.Data), change)
	}
}

func (s *watchedStore) addTerm(l *kv.Lines) {
	term, _ := s.GetUint64([]byte("CurrentTerm"))
	l.Add("term", term)
}

func (s *watchedStore) addVote(l *kv.Lines) {
	term, _ := s.GetUint64([]byte("LastVoteTerm"))
	if peer, err := s.Get([]byte("LastVoteCand")); err == nil {
		l.Add("vote", term, strings.Split(string(peer), "@")[0])
	}
}

func (s *watchedStore) addSnapshot(l *kv.Lines, meta raft.SnapshotMeta) {
	l.Add("snapshot", meta.Index, meta.Term, votersOf(meta.Configuration))
	if meta.Index > s.newest.Index {
		s.newest = meta
	}
}

func (s *watchedStore) addAll(l *kv.Lines) {
	l.Add("start")
	s.addTerm(l)
	s.addVote(l)
	if s.newest.Index > 0 {
		s.addSnapshot(l, s.newest)
	}
	for i, last := kv.Must(s.FirstIndex()), kv.Must(s.LastIndex()); i <= last; i++ {
		if e := new(raft.Log); s.GetLog(i, e) == nil {
			addEntries(l, e)
		}
	}
	l.Add("loaded")
}

// write reports a change once it is stored. After an error, it reports what the store has.
func (s *watchedStore) write(change func() error, add func(l *kv.Lines)) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	err := change()
	if err != nil {
		add = s.addAll
	}
	tell(add)
	return err
}

func (s *watchedStore) StoreLog(e *raft.Log) error { return s.StoreLogs([]*raft.Log{e}) }

func (s *watchedStore) StoreLogs(entries []*raft.Log) error {
	return s.write(func() error { return s.BoltStore.StoreLogs(entries) },
		func(l *kv.Lines) { addEntries(l, entries...) })
}

func (s *watchedStore) DeleteRange(from, to uint64) error {
	return s.write(func() error {
		tellLine("cut", from, to)
		return s.BoltStore.DeleteRange(from, to)
	}, nothing)
}

func (s *watchedStore) SetUint64(key []byte, value uint64) error {
	return s.write(func() error { return s.BoltStore.SetUint64(key, value) }, s.addTerm)
}

func (s *watchedStore) Set(key, value []byte) error {
	return s.write(func() error { return s.BoltStore.Set(key, value) }, s.addVote)
}

type watchedSink struct {
	raft.SnapshotSink
	add func(l *kv.Lines)
}

func (s *watchedStore) Create(version raft.SnapshotVersion, index, term uint64,
	members raft.Configuration, since uint64, t raft.Transport) (raft.SnapshotSink, error) {
	tell(nothing) // the commit index, in case the node crashes before its next line
	sink, err := s.SnapshotStore.Create(version, index, term, members, since, t)
	meta := raft.SnapshotMeta{Index: index, Term: term, Configuration: members}
	return watchedSink{sink, func(l *kv.Lines) { s.addSnapshot(l, meta) }}, err
}

func (s watchedSink) Close() error {
	err := s.SnapshotSink.Close()
	if err == nil {
		tell(s.add)
	}
	return err
}

type watchedTransport struct {
	*raft.NetworkTransport
	requests chan raft.RPC
}

// EncodePeer adds the name, because a vote is stored in this form.
func (t watchedTransport) EncodePeer(id raft.ServerID, at raft.ServerAddress) []byte {
	return []byte(string(id) + "@" + string(at))
}

func (t watchedTransport) DecodePeer(peer []byte) raft.ServerAddress {
	return raft.ServerAddress(peer[strings.Index(string(peer), "@")+1:])
}

func (t watchedTransport) Consumer() <-chan raft.RPC { return t.requests }

// forward passes on one request at a time, so that the log does not change before a reply's line.
func (t watchedTransport) forward() {
	replies := make(chan raft.RPCResponse, 1)
	for rpc := range t.NetworkTransport.Consumer() {
		t.requests <- raft.RPC{Command: rpc.Command, Reader: rpc.Reader, RespChan: replies}
		reply := <-replies
		tell(func(l *kv.Lines) { addReply(l, rpc.Command, reply.Response) })
		rpc.RespChan <- reply
	}
}

// later gives the term in which a request was accepted. A heartbeat can outdate the reply's own.
func later(reply, request uint64) uint64 {
	if reply > request {
		return reply
	}
	return request
}

func addReply(l *kv.Lines, request, reply any) {
	to := string(request.(raft.WithRPCHeader).GetRPCHeader().ID)
	switch r := reply.(type) {
	case *raft.RequestVoteResponse:
		if v := request.(*raft.RequestVoteRequest); r.Granted {
			l.Add("grant", to, later(r.Term, v.Term))
		} else {
			l.Add("deny", to, v.Term)
		}
	case *raft.RequestPreVoteResponse:
		if r.Granted {
			l.Add("pregrant", to, r.Term)
		}
	case *raft.AppendEntriesResponse:
		if a := request.(*raft.AppendEntriesRequest); r.Success {
			l.Changed("ack", "ack", to, later(r.Term, a.Term), a.PrevLogEntry+uint64(len(a.Entries)))
		}
	case *raft.InstallSnapshotResponse:
		if s := request.(*raft.InstallSnapshotRequest); r.Success {
			l.Add("ack", to, later(r.Term, s.Term), s.LastLogIndex)
		}
	}
}

func tellAppend(to raft.ServerID, a *raft.AppendEntriesRequest) {
	key, index, term := "append", a.PrevLogEntry, a.PrevLogTerm
	for _, e := range a.Entries {
		index, term = e.Index, e.Term
	}
	if index == 0 {
		key = "heartbeat"
	}
	tell(func(l *kv.Lines) {
		l.Changed(key+string(to), "append", to, a.Term, index, term, a.LeaderCommitIndex)
	})
}

func tellHeard(from raft.ServerID, err error, success *bool) error {
	if err == nil && *success {
		kv.Report(func(l *kv.Lines) { l.Heard(string(from)) })
	}
	return err
}

func (t watchedTransport) AppendEntries(to raft.ServerID, at raft.ServerAddress,
	a *raft.AppendEntriesRequest, reply *raft.AppendEntriesResponse) error {
	tellAppend(to, a)
	return tellHeard(to, t.NetworkTransport.AppendEntries(to, at, a, reply), &reply.Success)
}

func (t watchedTransport) InstallSnapshot(to raft.ServerID, at raft.ServerAddress,
	s *raft.InstallSnapshotRequest, reply *raft.InstallSnapshotResponse, data io.Reader) error {
	tellLine("append", to, s.Term, s.LastLogIndex, s.LastLogTerm, 0)
	return tellHeard(to, t.NetworkTransport.InstallSnapshot(to, at, s, reply, data), &reply.Success)
}

func (t watchedTransport) RequestVote(to raft.ServerID, at raft.ServerAddress,
	r *raft.RequestVoteRequest, reply *raft.RequestVoteResponse) error {
	tellLine("request", to, r.Term, r.LastLogIndex, r.LastLogTerm)
	return t.NetworkTransport.RequestVote(to, at, r, reply)
}

func (t watchedTransport) RequestPreVote(to raft.ServerID, at raft.ServerAddress,
	r *raft.RequestPreVoteRequest, reply *raft.RequestPreVoteResponse) error {
	tellLine("prerequest", to, r.Term, r.LastLogIndex, r.LastLogTerm)
	return t.NetworkTransport.RequestPreVote(to, at, r, reply)
}

func (t watchedTransport) TimeoutNow(to raft.ServerID, at raft.ServerAddress,
	r *raft.TimeoutNowRequest, reply *raft.TimeoutNowResponse) error {
	tellLine("handover", to, watched.Load().CurrentTerm())
	return t.NetworkTransport.TimeoutNow(to, at, r, reply)
}

type watchedPipeline struct {
	raft.AppendPipeline
	to raft.ServerID
}

// The replies that pipelines wait for. Polling them races with the decoder, but a goroutine that
// forwarded them would lengthen the queue, and so hide the pipeline's deadlock.
var awaited sync.Map

func (t watchedTransport) AppendEntriesPipeline(to raft.ServerID,
	at raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := t.NetworkTransport.AppendEntriesPipeline(to, at)
	return watchedPipeline{inner, to}, err
}

func (p watchedPipeline) AppendEntries(a *raft.AppendEntriesRequest,
	reply *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	tellAppend(p.to, a)
	awaited.Store(reply, string(p.to))
	return p.AppendPipeline.AppendEntries(a, reply)
}

func addPipelined(l *kv.Lines) *kv.Lines {
	awaited.Range(func(reply, from any) bool {
		if reply.(*raft.AppendEntriesResponse).Success {
			awaited.Delete(reply)
			l.Heard(from.(string))
		}
		return true
	})
	return l
}

func verifyLeader(r *raft.Raft) error {
	id := rand.Int31()
	tell(func(l *kv.Lines) { addPipelined(l).Ask(id) })
	err := r.VerifyLeader().Error()
	if err == nil {
		tell(func(l *kv.Lines) { addPipelined(l).Add("read", id) })
	}
	return err
}
