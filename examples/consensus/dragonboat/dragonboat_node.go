// SPDX-License-Identifier: Apache-2.0

// A Dragonboat node with its default Pebble log and TCP transport.
package main

import (
	"context"
	"errors"
	"io"
	"sync/atomic"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/config"
	sm "github.com/lni/dragonboat/v3/statemachine"

	"kv"
)

const cluster = 1

// unloaded gets a value when the library has let go of a stopped replica.
var unloaded = make(chan struct{}, 1)

type machine struct{ kv.State }

func newMachine(_, _ uint64) sm.IStateMachine { return &machine{} }

func (m *machine) Update(command []byte) (sm.Result, error) {
	m.Apply(command)
	return sm.Result{}, nil
}
func (m *machine) SaveSnapshot(w io.Writer, _ sm.ISnapshotFileCollection, _ <-chan struct{}) error {
	_, err := w.Write(m.Save())
	return err
}
func (m *machine) RecoverFromSnapshot(r io.Reader, _ []sm.SnapshotFile, _ <-chan struct{}) error {
	return m.Load(r)
}
func (m *machine) Lookup(key any) (any, error) { return m.Get(key.(string)), nil }
func (m *machine) Close() error {
	unloaded <- struct{}{}
	return nil
}

type node struct {
	host    *dragonboat.NodeHost
	replica atomic.Uint64 // the id under which this node currently takes part
}

func address(name string) string { return name + ":7000" }

func (n *node) IsLeader() bool {
	leader, known, err := n.host.GetLeaderID(cluster)
	return err == nil && known && leader == n.replica.Load()
}

func (n *node) Write(ctx context.Context, command []byte) error {
	_, err := n.host.SyncPropose(ctx, n.host.GetNoOPSession(cluster), command)
	if errors.Is(err, dragonboat.ErrClusterNotReady) ||
		errors.Is(err, dragonboat.ErrClusterNotFound) {
		return kv.ErrRefused
	}
	return err
}

func (n *node) Read(ctx context.Context, key string) (any, error) {
	return n.host.SyncRead(ctx, cluster, key)
}

// replicaOf returns the node's replica id, or 0.
func replicaOf(voters map[uint64]string, name string) uint64 {
	for id, target := range voters {
		if target == address(name) {
			return id
		}
	}
	return 0
}

func report(voters map[uint64]string) {
	kv.ReportVoters(kv.Names(func(name string) bool { return replicaOf(voters, name) != 0 }))
}

// find returns the membership, and the node's replica id in it, or 0.
func (n *node) find(ctx context.Context, name string) (*dragonboat.Membership, uint64, error) {
	members, err := n.host.SyncGetClusterMembership(ctx, cluster)
	if err != nil {
		return nil, 0, err
	}
	report(members.Nodes)
	return members, replicaOf(members.Nodes, name), nil
}

// confirm reports the voters after a change, unless that has failed.
func (n *node) confirm(ctx context.Context, err error) error {
	if err == nil {
		_, _, err = n.find(ctx, kv.Self)
	}
	return err
}

func (n *node) Add(ctx context.Context, name string) error {
	members, id, err := n.find(ctx, name)
	if err != nil || id != 0 {
		return err
	}
	id = uint64(len(members.Nodes) + len(members.Removed) + 1)
	err = n.host.SyncRequestAddNode(ctx, cluster, id, address(name), members.ConfigChangeID)
	return n.confirm(ctx, err)
}

// Remove keeps two voters. Changes take effect when they are applied, so one of two could stop
// while the other still needs its vote.
func (n *node) Remove(ctx context.Context, name string) error {
	members, id, _ := n.find(ctx, name)
	if id == 0 || len(members.Nodes) <= 2 {
		return kv.ErrRefused
	}
	return n.confirm(ctx, n.host.SyncRequestDeleteNode(ctx, cluster, id, members.ConfigChangeID))
}

func (n *node) Transfer(ctx context.Context, name string) error {
	_, id, _ := n.find(ctx, name)
	if id == 0 {
		return kv.ErrRefused
	}
	return n.host.RequestLeaderTransfer(cluster, id)
}

func (n *node) start(id uint64) error {
	initial := map[uint64]string{}
	if isInitial(id) {
		for _, name := range kv.Peers {
			initial[kv.Number(name)] = address(name)
		}
	}
	err := n.host.StartCluster(initial, !isInitial(id), newMachine, config.Config{
		ClusterID: cluster, NodeID: id, CheckQuorum: true, OrderedConfigChange: true,
		ElectionRTT: 5, HeartbeatRTT: 1,
		SnapshotEntries: kv.SnapshotEntries, CompactionOverhead: kv.TrailingEntries,
	})
	if err == nil {
		n.replica.Store(id)
	}
	return err
}

func main() {
	c := config.NodeHostConfig{
		NodeHostDir: kv.Directory + "/data", RTTMillisecond: 100,
		RaftAddress: address(kv.Self), ListenAddress: address("0.0.0.0"),
	}
	// The defaults are for thousands of groups: 16 databases, and many more idle workers.
	c.Expert.LogDB = config.GetTinyMemLogDBConfig()
	c.Expert.LogDB.Shards = 1
	c.Expert.Engine = config.EngineConfig{
		ExecShards: 1, CommitShards: 1, ApplyShards: 1, SnapshotShards: 2, CloseShards: 1,
	}
	changes := make(listener, 1)
	c.SystemEventListener = changes
	n := &node{host: kv.Must(dragonboat.NewNodeHost(c))}
	kv.Check(n.start(n.latestReplica()))
	go n.reportChanges(changes)
	go n.announceReplicas()
	go n.startAnnouncedReplicas()
	kv.Serve(n)
}
