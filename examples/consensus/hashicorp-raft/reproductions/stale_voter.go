// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"

	"kv"
	"kv/reproduction"
)

// staleVoter replaces one of three voters while another is partitioned, and then stops the leader.
// The control has no partition.
func staleVoter(control bool) (bool, string) {
	servers := startCluster(3)
	spare, _ := newServers(1)
	leader, removed, stale, added := servers[0], servers[1], servers[2], spare[0]
	added.start()
	connect(leader, removed, stale, added)
	if !control {
		block(servers, []*server{stale})
		block([]*server{stale}, servers)
	}
	kv.Check(leader.AddVoter(added.id, added.transport.LocalAddr(), 0, 0).Error())
	kv.Check(leader.RemoveServer(removed.id, 0, 0).Error())
	reproduction.Await("the new configuration", func() bool {
		last := leader.LastIndex()
		return added.LastIndex() == last && (!control || stale.LastIndex() == last)
	})
	kv.Check(removed.Shutdown().Error())
	kv.Check(leader.Shutdown().Error())
	connect(stale, added)
	recovered := elects([]*server{stale, added})
	return !recovered, fmt.Sprint("a leader with two of three voters connected: ", recovered)
}
