// SPDX-License-Identifier: Apache-2.0

// Reproduces known/leader-removes-itself.yaml without muster: go run ./self-removal
//
// The leader removes itself during a short partition. Three voters recover, but two never do.
// Exits with 1 if the bug is present.
package main

import (
	"fmt"
	"io"
	"os"
	"time"

	"github.com/hashicorp/raft"

	"kv"
)

const electionTimeout = 200 * time.Millisecond

type server struct {
	*raft.Raft
	id        raft.ServerID
	transport *raft.InmemTransport
}

func start(voters int) []server {
	var all raft.Configuration
	servers := make([]server, voters)
	for i := range servers {
		address, transport := raft.NewInmemTransport("")
		c := raft.DefaultConfig()
		c.LocalID, c.LogOutput = raft.ServerID(address), io.Discard
		c.HeartbeatTimeout, c.ElectionTimeout = electionTimeout, electionTimeout
		c.LeaderLeaseTimeout = electionTimeout
		store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
		r := kv.Must(raft.NewRaft(c, &raft.MockFSM{}, store, store, snapshots, transport))
		servers[i] = server{r, c.LocalID, transport}
		all.Servers = append(all.Servers, raft.Server{ID: c.LocalID, Address: address})
	}
	for _, s := range servers {
		kv.Check(s.BootstrapCluster(all).Error())
	}
	return servers
}

// connectAndElect returns a leader that can commit, or nil after 50 election timeouts.
func connectAndElect(servers []server) *server {
	for _, from := range servers {
		for _, to := range servers {
			from.transport.Connect(to.transport.LocalAddr(), to.transport)
		}
	}
	for round := 0; round < 50; round++ {
		time.Sleep(electionTimeout)
		for i, s := range servers {
			if s.Barrier(time.Second).Error() == nil {
				return &servers[i]
			}
		}
	}
	return nil
}

func recovers(voters int) bool {
	servers := start(voters)
	leader := connectAndElect(servers)
	if leader == nil {
		panic("no first leader")
	}
	for _, s := range servers {
		s.transport.DisconnectAll()
	}
	time.Sleep(electionTimeout / 4) // for the replication pipelines to close
	fmt.Println(voters, "voters: RemoveServer:", leader.RemoveServer(leader.id, 0, 0).Error())
	time.Sleep(5 * electionTimeout) // the old leader's last attempts to replicate fail
	recovered := connectAndElect(servers) != nil
	fmt.Println(voters, "voters: a leader after the partition:", recovered)
	return recovered
}

func main() {
	if !recovers(3) {
		panic("the control has failed")
	}
	if !recovers(2) {
		os.Exit(1)
	}
}
