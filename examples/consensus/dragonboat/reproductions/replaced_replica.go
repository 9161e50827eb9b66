// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"time"

	"github.com/lni/dragonboat/v3"

	"kv"
	"kv/reproduction"
)

// replacedReplica stops a replica while it applies an entry, and starts another one of the same
// group. The control first waits until the state machine is closed.
func replacedReplica(control bool) {
	host, old := newHost(), newMachine()
	kv.Check(start(host, 1, map[uint64]string{1: host.RaftAddress()}, old))
	awaitLeader(host)
	old.isSlow.Store(true)
	kv.Must(host.Propose(host.GetNoOPSession(cluster), []byte("x"), time.Minute))
	reproduction.Await("the update", func() bool { return old.updates.Load() > 0 })
	kv.Check(host.StopCluster(cluster))
	if control {
		old.isSlow.Store(false)
		<-old.closed
	}
	if err := start(host, 2, nil, newMachine()); !errors.Is(err, dragonboat.ErrClusterAlreadyExist) {
		kv.Check(err)
	}
	old.isSlow.Store(false)
	<-old.closed
}
