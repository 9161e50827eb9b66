// SPDX-License-Identifier: Apache-2.0

// A hashicorp/raft node with its TCP transport, Bolt log and file snapshots.
package main

import (
	"context"
	"errors"
	"io"
	"math/rand"
	"os"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	bolt "github.com/hashicorp/raft-boltdb/v2"

	"kv"
)

type machine struct{ kv.State }

func (m *machine) Apply(entry *raft.Log) any {
	m.State.Apply(entry.Data)
	return nil
}
func (m *machine) Snapshot() (raft.FSMSnapshot, error) { return snapshot(m.Save()), nil }
func (m *machine) Restore(r io.ReadCloser) error       { return m.Load(r) }

type snapshot []byte

func (s snapshot) Release() {}
func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		return err
	}
	return sink.Close()
}

type node struct {
	raft        *raft.Raft
	state       machine
	barrierTerm atomic.Uint64 // the state has all entries from before this term
}

func address(name string) raft.ServerAddress { return raft.ServerAddress(name + ":7000") }

func (n *node) IsLeader() bool {
	n.members() // most requests get here, and so keep the report current
	return n.raft.State() == raft.Leader
}

func (n *node) Write(_ context.Context, command []byte) error {
	err := n.raft.Apply(command, kv.Timeout).Error()
	if errors.Is(err, raft.ErrNotLeader) || errors.Is(err, raft.ErrEnqueueTimeout) {
		return kv.ErrRefused
	}
	return err
}

// Read uses one barrier in each term, and then only VerifyLeader.
func (n *node) Read(_ context.Context, key string) (any, error) {
	term := n.raft.CurrentTerm()
	if !n.IsLeader() {
		return nil, kv.ErrRefused
	}
	if n.barrierTerm.Load() != term {
		if err := n.raft.Barrier(kv.Timeout).Error(); err != nil {
			return nil, err
		}
		n.barrierTerm.Store(term)
	}
	if err := verifyLeader(n.raft); err != nil {
		return nil, err
	}
	if n.raft.CurrentTerm() != term {
		return nil, raft.ErrLeadershipLost
	}
	return n.state.Get(key), nil
}

func isVoter(members raft.Configuration, name string) bool {
	for _, server := range members.Servers {
		if server.ID == raft.ServerID(name) {
			return server.Suffrage == raft.Voter
		}
	}
	return false
}

func report(members raft.Configuration) raft.Configuration {
	kv.ReportVoters(kv.Names(func(name string) bool { return isVoter(members, name) }))
	return members
}

// StoreConfiguration gets each change once it is committed.
func (m *machine) StoreConfiguration(_ uint64, members raft.Configuration) { report(members) }

// members returns the latest configuration, which is in force even before it is committed.
func (n *node) members() raft.Configuration {
	return report(n.raft.GetConfiguration().Configuration())
}

func (n *node) Add(_ context.Context, name string) error {
	if isVoter(n.members(), name) {
		return nil
	}
	return n.raft.AddVoter(raft.ServerID(name), address(name), 0, kv.Timeout).Error()
}

func (n *node) Remove(_ context.Context, name string) error {
	if rand.Intn(3) == 0 {
		return n.raft.DemoteVoter(raft.ServerID(name), 0, kv.Timeout).Error()
	}
	return n.raft.RemoveServer(raft.ServerID(name), 0, kv.Timeout).Error()
}

func (n *node) Transfer(_ context.Context, name string) error {
	if !isVoter(n.members(), name) {
		return kv.ErrRefused
	}
	return n.raft.LeadershipTransferToServer(raft.ServerID(name), address(name)).Error()
}

func main() {
	c := raft.DefaultConfig()
	c.LocalID, c.LogLevel, c.ShutdownOnRemove = raft.ServerID(kv.Self), "INFO", false
	c.HeartbeatTimeout, c.ElectionTimeout = 500*time.Millisecond, 500*time.Millisecond
	c.CommitTimeout = 200 * time.Millisecond
	c.MaxAppendEntries, c.BatchApplyCh = int(kv.BatchEntries), kv.BatchEntries > 4
	c.PreVoteDisabled = !kv.PreVote
	c.SnapshotInterval = 500 * time.Millisecond
	c.SnapshotThreshold, c.TrailingLogs = kv.SnapshotEntries, kv.TrailingEntries

	store := kv.Must(bolt.NewBoltStore(kv.Directory + "/raft.db"))
	snapshots := kv.Must(raft.NewFileSnapshotStore(kv.Directory, 2, os.Stderr))
	local := string(address(os.Getenv("MUSTER_ADDRESS")))
	transport := kv.Must(raft.NewTCPTransport(local, nil, 3, 2*time.Second, os.Stderr))
	if !kv.Must(raft.HasExistingState(store, store, snapshots)) {
		var all raft.Configuration
		for _, name := range kv.Peers {
			server := raft.Server{ID: raft.ServerID(name), Address: address(name)}
			all.Servers = append(all.Servers, server)
		}
		kv.Check(raft.BootstrapCluster(c, store, store, snapshots, transport, all))
	}
	n := &node{}
	n.raft = newWatchedRaft(c, &n.state, store, snapshots, transport)
	kv.Serve(n)
}
