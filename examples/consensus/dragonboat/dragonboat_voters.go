// SPDX-License-Identifier: Apache-2.0

package main

import (
	"maps"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/raftio"
)

// reportChanges prints the voters whenever they change. Polling would miss a replica's own removal,
// and the suite would then demand progress from nodes that are no majority.
func (n *node) reportChanges(changes listener) {
	var others map[uint64]string
	for range changes {
		groups := n.host.GetNodeHostInfo(dragonboat.NodeHostInfoOption{SkipLogInfo: true}).ClusterInfoList
		if len(groups) == 0 { // a replica only stops because it was removed
			report(others)
			continue
		}
		report(groups[0].Nodes)
		others = maps.Clone(groups[0].Nodes)
		delete(others, groups[0].NodeID)
	}
}

// listener never blocks, because the library holds locks while it publishes an event.
type listener chan struct{}

func (l listener) MembershipChanged(raftio.NodeInfo) {
	select {
	case l <- struct{}{}:
	default:
	}
}
func (l listener) NodeUnloaded(info raftio.NodeInfo) { l.MembershipChanged(info) }

func (listener) NodeHostShuttingDown()                       {}
func (listener) NodeReady(raftio.NodeInfo)                   {}
func (listener) ConnectionEstablished(raftio.ConnectionInfo) {}
func (listener) ConnectionFailed(raftio.ConnectionInfo)      {}
func (listener) SendSnapshotStarted(raftio.SnapshotInfo)     {}
func (listener) SendSnapshotCompleted(raftio.SnapshotInfo)   {}
func (listener) SendSnapshotAborted(raftio.SnapshotInfo)     {}
func (listener) SnapshotReceived(raftio.SnapshotInfo)        {}
func (listener) SnapshotRecovered(raftio.SnapshotInfo)       {}
func (listener) SnapshotCreated(raftio.SnapshotInfo)         {}
func (listener) SnapshotCompacted(raftio.SnapshotInfo)       {}
func (listener) LogCompacted(raftio.EntryInfo)               {}
func (listener) LogDBCompacted(raftio.EntryInfo)             {}
