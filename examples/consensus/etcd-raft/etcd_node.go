// SPDX-License-Identifier: Apache-2.0

// A node of etcd's raft. The library has no I/O, so this uses the storage and transport of etcd.
package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp"
	stats "go.etcd.io/etcd/server/v3/etcdserver/api/v2stats"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"kv"
)

var logger = zap.NewExample(zap.IncreaseLevel(zap.WarnLevel))

type node struct {
	raft.Node
	state   kv.State
	waiting sync.Map // from the unique bytes of a request to the channel for its result
	members atomic.Pointer[pb.ConfState]

	// Only run uses these.
	storage   *storage
	transport *rafthttp.Transport
	applied   uint64
	reads     []raft.ReadState
}

// await starts a request, and waits until finish is called with its id.
func (n *node) await(ctx context.Context, id []byte, start func() error) error {
	result := make(chan error, 1)
	n.waiting.Store(string(id), result)
	defer n.waiting.Delete(string(id))
	if err := start(); err != nil {
		return err
	}
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (n *node) finish(id []byte, err error) {
	if result, ok := n.waiting.LoadAndDelete(string(id)); ok {
		result.(chan error) <- err
	}
}

func (n *node) IsLeader() bool { return n.Status().RaftState == raft.StateLeader }

func (n *node) Write(ctx context.Context, command []byte) error {
	if n.Status().Lead == raft.None {
		return kv.ErrRefused
	}
	return n.await(ctx, command, func() error { return n.Propose(ctx, command) })
}

func (n *node) Read(ctx context.Context, key string) (any, error) {
	id := []byte(rand.Text())
	reportAsk(id)
	err := n.await(ctx, id, func() error { return n.ReadIndex(ctx, id) })
	return n.state.Get(key), err
}

func (n *node) change(ctx context.Context, kind pb.ConfChangeType, name string) error {
	change := &pb.ConfChangeV2{
		Changes: []*pb.ConfChangeSingle{{Type: &kind, NodeId: new(kv.Number(name))}},
		Context: []byte(rand.Text()),
	}
	if change.Context[0]%2 == 0 { // half of the changes use joint consensus
		change.Transition = pb.ConfChangeTransitionJointImplicit.Enum()
	}
	return n.await(ctx, change.Context, func() error { return n.ProposeConfChange(ctx, change) })
}

func (n *node) Add(ctx context.Context, name string) error {
	if slices.Contains(n.members.Load().Voters, kv.Number(name)) {
		return nil
	}
	return n.change(ctx, pb.ConfChangeAddNode, name)
}

// Remove demotes the node, because the id of a removed one must never be used again.
func (n *node) Remove(ctx context.Context, name string) error {
	return n.change(ctx, pb.ConfChangeAddLearnerNode, name)
}

func (n *node) Transfer(ctx context.Context, name string) error {
	n.TransferLeadership(ctx, kv.Number(kv.Self), kv.Number(name))
	return nil
}

// Process and IsIDRemoved are for the transport.
func (n *node) Process(ctx context.Context, m *pb.Message) error {
	n.reportReceived(m)
	return n.Step(ctx, m)
}
func (n *node) IsIDRemoved(uint64) bool { return false }

func names(ids []uint64) string {
	return kv.Names(func(name string) bool { return slices.Contains(ids, kv.Number(name)) })
}

func (n *node) setMembers(members *pb.ConfState, index uint64) {
	voters := fmt.Sprintf("%s @%d", names(members.Voters), index)
	if len(members.VotersOutgoing) > 0 {
		voters = names(members.VotersOutgoing) + " | " + voters
	}
	kv.ReportVoters(voters)
	kv.ReportLine("config", votersOf(members), index)
	n.members.Store(members)
}

func (n *node) restore(snapshot *pb.Snapshot) {
	kv.Check(n.state.Load(bytes.NewReader(snapshot.Data)))
	n.applied = snapshot.Metadata.GetIndex()
	n.setMembers(snapshot.Metadata.ConfState, n.applied)
}

// applyChange keeps two voters: the library's README warns against removing one of two.
func (n *node) applyChange(change *pb.ConfChangeV2) error {
	for _, single := range change.Changes {
		if single.GetType() == pb.ConfChangeAddLearnerNode && len(n.members.Load().Voters) <= 2 {
			return kv.ErrRefused
		}
	}
	n.setMembers(n.ApplyConfChange(change), n.applied+1)
	return nil
}

func (n *node) apply(entry *pb.Entry) {
	if entry.GetType() == pb.EntryConfChangeV2 {
		change := &pb.ConfChangeV2{}
		kv.Check(proto.Unmarshal(entry.Data, change))
		n.finish(change.Context, n.applyChange(change))
	} else if len(entry.Data) > 0 {
		n.state.Apply(entry.Data)
		n.finish(entry.Data, nil)
	}
	n.applied = entry.GetIndex()
}

func (n *node) handle(ready raft.Ready) {
	n.storage.reportCut(ready)
	n.storage.save(ready)
	reportSaved(ready)
	n.transport.Send(ready.Messages)
	if !raft.IsEmptySnap(ready.Snapshot) {
		n.restore(ready.Snapshot)
	}
	for _, entry := range ready.CommittedEntries {
		n.apply(entry)
	}
	n.reads = slices.DeleteFunc(append(n.reads, ready.ReadStates...), func(r raft.ReadState) bool {
		if r.Index <= n.applied {
			n.finish(r.RequestCtx, nil)
		}
		return r.Index <= n.applied
	})
	n.Advance()
	n.storage.compact(n.applied, n.members.Load(), &n.state)
}

func (n *node) run() {
	for ticks := time.Tick(100 * time.Millisecond); ; {
		select {
		case <-ticks:
			n.Tick()
		case ready := <-n.Ready():
			n.handle(ready)
		case err := <-n.transport.ErrorC:
			panic(err)
		}
	}
}

func (n *node) connect() {
	n.transport = &rafthttp.Transport{
		Logger: logger, ID: types.ID(kv.Number(kv.Self)), ClusterID: 1, Raft: n,
		DialTimeout: 2 * time.Second,
		ServerStats: stats.NewServerStats("", ""),
		LeaderStats: stats.NewLeaderStats(logger, kv.Self),
		ErrorC:      make(chan error, 1),
	}
	kv.Check(n.transport.Start())
	for _, name := range kv.Peers {
		if name != kv.Self {
			url := fmt.Sprintf("http://%s:7000", name)
			n.transport.AddPeer(types.ID(kv.Number(name)), []string{url})
		}
	}
	address := kv.Must(types.NewURLs([]string{"http://0.0.0.0:7000"}))[0]
	listener := kv.Must(rafthttp.NewListener(address, nil))
	go func() { panic(http.Serve(listener, n.transport.Handler())) }()
}

func main() {
	n := &node{storage: openStorage()}
	kv.Report(n.storage.addLoaded)
	n.restore(kv.Must(n.storage.Snapshot()))
	n.Node = raft.RestartNode(&raft.Config{
		ID: kv.Number(kv.Self), Storage: n.storage, Applied: n.applied,
		ElectionTick: 5, HeartbeatTick: 1,
		MaxSizePerMsg: 16 * kv.BatchEntries, MaxInflightMsgs: int(kv.BatchEntries),
		CheckQuorum: true, PreVote: kv.PreVote, StepDownOnRemoval: true,
	})
	n.connect()
	go n.run()
	kv.Serve(n)
}
