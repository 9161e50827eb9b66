// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"os"

	"kv"
	"kv/reproduction"
)

// revertedVoters lets a snapshot time out at the leader, and delivers it after the retry and the
// removal of a voter. In the control, it is lost instead.
func revertedVoters(control bool) (bool, string) {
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
	connect(servers...)
	reproduction.Await("the retry", caughtUp)
	kv.Check(leader.RemoveServer(servers[1].id, 0, 0).Error())
	reproduction.Await("the removal", caughtUp)
	if !control {
		kv.Check(deliver())
	}
	leader.write()
	reproduction.Await("the last entry", caughtUp)
	voters := func(s *server) int { return len(s.GetConfiguration().Configuration().Servers) }
	return voters(follower) != voters(leader),
		fmt.Sprintf("with equal logs, the leader has %d voters and the follower %d", voters(leader), voters(follower))
}
