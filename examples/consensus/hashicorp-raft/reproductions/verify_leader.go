// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"kv"
	"kv/reproduction"
)

// depose transfers leadership from the first of the minority to the majority, just as a partition
// separates them. It returns when the new leader has acknowledged a second write.
func depose(minority, majority []*server) {
	old, next := minority[0], majority[0]
	old.write()
	reproduction.Await("the first write", func() bool {
		return len(majority[0].state.Logs()) == 1 && len(majority[1].state.Logs()) == 1
	})
	_, old.transport.inFlight = raft.NewInmemTransport("")
	old.transport.inFlight.Connect(next.transport.LocalAddr(), next.transport.InmemTransport)
	old.transport.beforeTransfer = func() {
		block(minority, majority)
		block(majority, minority)
	}
	old.LeadershipTransferToServer(next.id, next.transport.LocalAddr())
	reproduction.Await("the new leader", func() bool { return next.State() == raft.Leader })
	next.write()
}

func read(old *server) (bool, string) {
	if err := old.VerifyLeader().Error(); err != nil {
		return false, "VerifyLeader: " + err.Error()
	}
	count := len(old.state.Logs())
	return count < 2, fmt.Sprintf("VerifyLeader succeeds with %d of 2 acknowledged writes", count)
}

// verifyNonvoter leaves the old leader with a non-voter. In the control, it is alone.
func verifyNonvoter(control bool) (bool, string) {
	servers := startCluster(4)
	kv.Check(servers[0].DemoteVoter(servers[1].id, 0, 0).Error())
	if control {
		block(servers[:1], servers[1:2])
	}
	depose(servers[:2], servers[2:])
	return read(servers[0])
}

// verifyStaleReply delays a heartbeat's reply until the read has begun. In the control, it arrives
// just before the read.
func verifyStaleReply(control bool) (bool, string) {
	servers := startCluster(3)
	sent, arrived := make(chan struct{}), make(chan struct{})
	delay := func() {
		close(sent)
		<-arrived
	}
	servers[0].transport.delay.Store(&delay)
	<-sent
	depose(servers[:1], servers[1:])
	time.AfterFunc(100*time.Millisecond, func() { close(arrived) })
	if control {
		time.Sleep(300 * time.Millisecond)
	}
	return read(servers[0])
}
