// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"time"
)

// selfRemoval lets the leader of two voters remove itself in a partition. The control has three.
func selfRemoval(control bool) (bool, string) {
	voters := 2
	if control {
		voters = 3
	}
	servers := startCluster(voters)
	block(servers, servers)
	if servers[0].RemoveServer(servers[0].id, 0, 0).Error() == nil {
		panic("the removal was committed during the partition")
	}
	time.Sleep(3 * time.Second) // the old leader's last attempts to replicate fail
	connect(servers...)
	recovered := elects(servers)
	return !recovered, fmt.Sprint("a leader after the partition: ", recovered)
}
