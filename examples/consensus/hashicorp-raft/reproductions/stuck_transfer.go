// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"time"

	"github.com/hashicorp/raft"

	"kv"
	"kv/reproduction"
)

func (s *server) transferTo(target *server) error {
	return s.LeadershipTransferToServer(target.id, target.transport.LocalAddr()).Error()
}

// stuckTransfer requests two transfers to a follower whose snapshot is slow. The leader then steps
// down, and is elected again. The control requests only one transfer.
func stuckTransfer(control bool) (bool, string) {
	servers := startCluster(3)
	leader, follower := servers[0], servers[2]
	started, finish := make(chan struct{}), make(chan struct{})
	slow := func(deliver func() error) error {
		close(started)
		<-finish
		return deliver()
	}
	leader.transport.onSnapshot.Store(&slow)
	block(servers[:1], servers[2:])
	leader.compact()
	<-started
	timesOut := func() bool {
		return !errors.Is(leader.transferTo(follower), raft.ErrLeadershipTransferInProgress)
	}
	reproduction.Await("the first transfer", timesOut)
	if !control {
		reproduction.Await("the second transfer", timesOut)
	}
	block(servers[:1], servers[1:])
	if !elects(servers[1:]) {
		panic("no second leader")
	}
	connect(servers...)
	close(finish)
	reproduction.Await("the first leader's return", func() bool {
		for _, s := range servers[1:] {
			_ = s.transferTo(leader) // only the current leader accepts this
		}
		return leader.State() == raft.Leader
	})
	var err error
	reproduction.Within(20*time.Second, func() bool {
		err = leader.Apply([]byte("x"), 0).Error()
		return err == nil
	})
	if errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		return true, "20 s after its election, the leader still answers: " + err.Error()
	}
	kv.Check(err)
	return false, "the leader accepts writes"
}
