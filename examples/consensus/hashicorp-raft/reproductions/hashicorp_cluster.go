// SPDX-License-Identifier: Apache-2.0

// Reproduces the bugs in ../README.md without muster: go run ./reproductions NAME [--control]
package main

import (
	"bytes"
	"io"
	"os"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"kv"
	"kv/reproduction"
)

// transport can delay the reply to one heartbeat, lose that to one append, act just before a
// leadership transfer, and let a hook decide when one snapshot is delivered.
type transport struct {
	*raft.InmemTransport
	delay          atomic.Pointer[func()]
	losesReply     atomic.Bool
	beforeTransfer func()
	inFlight       *raft.InmemTransport
	onSnapshot     atomic.Pointer[func(deliver func() error) error]
}

func (t *transport) InstallSnapshot(id raft.ServerID, target raft.ServerAddress,
	request *raft.InstallSnapshotRequest, reply *raft.InstallSnapshotResponse, data io.Reader) error {
	sent := bytes.NewReader(kv.Must(io.ReadAll(data)))
	deliver := func() error { return t.InmemTransport.InstallSnapshot(id, target, request, reply, sent) }
	if hook := t.onSnapshot.Swap(nil); hook != nil {
		return (*hook)(deliver)
	}
	return deliver()
}

// TimeoutNow arrives even if beforeTransfer cuts the link, like a message that is already in flight.
func (t *transport) TimeoutNow(id raft.ServerID, target raft.ServerAddress,
	request *raft.TimeoutNowRequest, reply *raft.TimeoutNowResponse) error {
	if t.beforeTransfer == nil {
		return t.InmemTransport.TimeoutNow(id, target, request, reply)
	}
	t.beforeTransfer()
	return t.inFlight.TimeoutNow(id, target, request, reply)
}

func (t *transport) AppendEntries(id raft.ServerID, target raft.ServerAddress,
	request *raft.AppendEntriesRequest, reply *raft.AppendEntriesResponse) error {
	err := t.InmemTransport.AppendEntries(id, target, request, reply)
	if err == nil && reply.Success && len(request.Entries) > 0 && t.losesReply.Swap(false) {
		return os.ErrDeadlineExceeded
	}
	if err == nil && request.PrevLogEntry == 0 && len(request.Entries) == 0 {
		if delay := t.delay.Swap(nil); delay != nil {
			(*delay)()
		}
	}
	return err
}

// AppendEntriesPipeline is off, because a pipeline in memory briefly outlives Disconnect.
func (t *transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (
	raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

type server struct {
	*raft.Raft
	id        raft.ServerID
	transport *transport
	state     *raft.MockFSM
	store     *raft.InmemStore
	snapshots raft.SnapshotStore
}

func (s *server) config() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID, c.LogOutput = s.id, io.Discard
	return c
}

func (s *server) start() {
	s.state = &raft.MockFSM{}
	s.Raft = kv.Must(raft.NewRaft(s.config(), s.state, s.store, s.store, s.snapshots, s.transport))
}

func (s *server) write() { kv.Check(s.Apply([]byte("x"), 0).Error()) }

// compact writes more than the log retains, and takes a snapshot. A follower that is absent meanwhile
// needs that snapshot, which is larger than the TCP transport's buffer.
func (s *server) compact() {
	for i := uint64(0); i < s.config().TrailingLogs+100; i++ {
		s.Apply(make([]byte, 100), 0)
	}
	s.write()
	kv.Check(s.Snapshot().Error())
}

// startTCPServer returns a server that is in no cluster yet. Its id is its address.
func startTCPServer(log raft.LogStore, snapshots raft.SnapshotStore) *server {
	tcp := kv.Must(raft.NewTCPTransport("127.0.0.1:0", nil, 3, 5*time.Second, io.Discard))
	s := &server{id: raft.ServerID(tcp.LocalAddr())}
	s.Raft = kv.Must(raft.NewRaft(s.config(), &raft.MockFSM{}, log, raft.NewInmemStore(), snapshots, tcp))
	return s
}

func voter(id raft.ServerID) raft.Server { return raft.Server{ID: id, Address: raft.ServerAddress(id)} }

// newServers returns servers that have not started, and a configuration in which all are voters.
func newServers(count int) (servers []*server, all raft.Configuration) {
	for len(servers) < count {
		address, inner := raft.NewInmemTransport("")
		s := &server{id: raft.ServerID(address), transport: &transport{InmemTransport: inner},
			store: raft.NewInmemStore(), snapshots: raft.NewInmemSnapshotStore()}
		servers = append(servers, s)
		all.Servers = append(all.Servers, raft.Server{ID: s.id, Address: address})
	}
	connect(servers...)
	return servers, all
}

// startCluster returns the leader first.
func startCluster(voters int) []*server {
	servers, all := newServers(voters)
	for _, s := range servers {
		s.start()
		kv.Check(s.BootstrapCluster(all).Error())
	}
	if !elects(servers) {
		panic("no first leader")
	}
	return servers
}

func connect(servers ...*server) {
	for _, from := range servers {
		for _, to := range servers {
			from.transport.Connect(to.transport.LocalAddr(), to.transport.InmemTransport)
		}
	}
}

// block drops the requests of some servers to others.
func block(senders, receivers []*server) {
	for _, from := range senders {
		for _, to := range receivers {
			from.transport.Disconnect(to.transport.LocalAddr())
		}
	}
}

// elects waits 20 election timeouts for a leader that can commit, and moves it to the front.
func elects(servers []*server) bool {
	return reproduction.Within(20*time.Second, func() bool {
		for i, s := range servers {
			if s.Barrier(time.Second).Error() == nil {
				servers[0], servers[i] = s, servers[0]
				return true
			}
		}
		return false
	})
}

func main() {
	reproduction.Main(map[string]reproduction.Func{
		"falling_term":       fallingTerm,
		"late_snapshot":      reproduction.Panics("log not found", lateSnapshot),
		"pipeline_deadlock":  pipelineDeadlock,
		"reaped_snapshot":    reapedSnapshot,
		"reverted_voters":    revertedVoters,
		"self_removal":       selfRemoval,
		"stale_voter":        staleVoter,
		"stalled_snapshot":   stalledSnapshot,
		"stuck_transfer":     stuckTransfer,
		"verify_nonvoter":    verifyNonvoter,
		"verify_stale_reply": verifyStaleReply,
	})
}
