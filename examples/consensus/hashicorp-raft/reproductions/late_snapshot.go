// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"

	"kv"
	"kv/reproduction"
)

// lateSnapshot lets a snapshot time out at the leader, and delivers it after a newer one. In the
// control, it is lost instead.
func lateSnapshot(control bool) {
	servers := startCluster(3)
	leader, follower := servers[0], servers[2]
	caughtUp := func() bool { return follower.AppliedIndex() == leader.LastIndex() }
	late := make(chan func() error, 1)
	timeOut := func(deliver func() error) error {
		late <- deliver
		return os.ErrDeadlineExceeded
	}
	leader.transport.onSnapshot.Store(&timeOut)
	block(servers[:1], servers[2:])
	leader.compact()
	deliver := <-late
	leader.write()
	kv.Check(leader.Snapshot().Error())
	connect(servers...)
	reproduction.Await("the newer snapshot", caughtUp)
	leader.write()
	reproduction.Await("an entry after it", caughtUp)
	if !control {
		kv.Check(deliver())
	}
	leader.write()
	reproduction.Await("the last entry", caughtUp)
}
