// SPDX-License-Identifier: Apache-2.0

// A removed replica can never return, so its node rejoins as a new, empty replica with a higher id.
// Dragonboat leaves it to the application to start that one. Here, the members announce it by UDP.

package main

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"time"

	"github.com/lni/dragonboat/v3"

	"kv"
)

func isInitial(id uint64) bool { return id <= uint64(len(kv.Peers)) }

// latestReplica returns the highest id that this node has ever started, or its initial one.
func (n *node) latestReplica() uint64 {
	id := kv.Number(kv.Self)
	for _, stored := range n.host.GetNodeHostInfo(dragonboat.NodeHostInfoOption{}).LogInfo {
		id = max(id, stored.NodeID)
	}
	return id
}

// announceReplicas also runs on followers, because an election may need the new replica's vote.
func (n *node) announceReplicas() {
	for range time.Tick(time.Second) {
		info := n.host.GetNodeHostInfo(dragonboat.NodeHostInfoOption{SkipLogInfo: true})
		for _, group := range info.ClusterInfoList {
			report(group.Nodes)
			for id, target := range group.Nodes {
				if !isInitial(id) && id != group.NodeID {
					announce(id, target)
				}
			}
		}
	}
}

// announce ignores errors, since it is repeated.
func announce(id uint64, target string) {
	if socket, err := net.Dial("udp4", target); err == nil {
		fmt.Fprint(socket, id)
		socket.Close()
	}
}

func (n *node) startAnnouncedReplicas() {
	socket := kv.Must(net.ListenPacket("udp4", address("")))
	for buffer := make([]byte, 20); ; {
		size, _, err := socket.ReadFrom(buffer)
		kv.Check(err)
		if id := kv.Must(strconv.ParseUint(string(buffer[:size]), 10, 64)); id > n.replica.Load() {
			// The old replica has stopped already if it has learned of its removal.
			if err := n.host.StopCluster(cluster); !errors.Is(err, dragonboat.ErrClusterNotFound) {
				kv.Check(err)
			}
			<-unloaded // or a worker that still has it panics: "from two incarnations found"
			kv.Check(n.start(id))
		}
	}
}
