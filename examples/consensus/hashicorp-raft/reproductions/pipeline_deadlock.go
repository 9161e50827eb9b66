// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"kv"
	"kv/reproduction"
)

// faultyStore can delay or fail one append.
type faultyStore struct {
	*raft.InmemStore
	fault atomic.Pointer[func() error]
}

func (s *faultyStore) StoreLogs(entries []*raft.Log) error {
	if fault := s.fault.Swap(nil); fault != nil {
		if err := (*fault)(); err != nil {
			return err
		}
	}
	return s.InmemStore.StoreLogs(entries)
}

// startTCPCluster returns the leader, and one of two followers with its store.
func startTCPCluster() (leader, follower *server, store *faultyStore) {
	var servers []*server
	var all raft.Configuration
	stores := map[*server]*faultyStore{}
	for len(servers) < 3 {
		log := &faultyStore{InmemStore: raft.NewInmemStore()}
		s := startTCPServer(log, raft.NewInmemSnapshotStore())
		stores[s] = log
		servers = append(servers, s)
		all.Servers = append(all.Servers, voter(s.id))
	}
	kv.Check(servers[0].BootstrapCluster(all).Error())
	if !elects(servers) {
		panic("no first leader")
	}
	return servers[0], servers[1], stores[servers[1]]
}

// pipelineDeadlock lets an append on a follower fail slowly, while more writes arrive. In the
// control, it is as slow but succeeds.
func pipelineDeadlock(control bool) (bool, string) {
	leader, follower, store := startTCPCluster()
	caughtUp := func() bool { return follower.LastIndex() == leader.LastIndex() }
	reproduction.Await("the first entries", caughtUp)
	// The leader's select picks the fatal case at random, about every second time.
	for round := 0; round < 30; round++ {
		started, result := make(chan struct{}), make(chan error)
		fault := func() error {
			close(started)
			return <-result
		}
		store.fault.Store(&fault)
		leader.write()
		<-started
		for i := 0; i < 3; i++ { // one more request in flight, and another waiting to be sent
			leader.write()
			time.Sleep(20 * time.Millisecond)
		}
		if control {
			result <- nil
		} else {
			result <- errors.New("disk error")
		}
		leader.write()
		if !reproduction.Within(20*time.Second, caughtUp) {
			return true, fmt.Sprintf("the follower is %d entries behind after 20 s; last heartbeat %v ago",
				leader.LastIndex()-follower.LastIndex(),
				time.Since(follower.LastContact()).Round(time.Millisecond))
		}
	}
	return false, "the follower catches up every time"
}
