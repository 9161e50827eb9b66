// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io"
	"log"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"kv"
)

func snapshotOfThree(index uint64) *pb.Snapshot {
	return &pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: &index, Term: new(uint64(1)),
		ConfState: &pb.ConfState{Voters: []uint64{1, 2, 3}}}}
}

func sendFromLeader(node raft.Node, kind pb.MessageType, m *pb.Message) {
	m.Type, m.From, m.To, m.Term = &kind, new(uint64(2)), new(uint64(1)), new(uint64(1))
	kv.Check(node.Step(context.Background(), m))
}

// changeAfterSnapshot scripts a leader that adds voter 4 in entry 2, and has removed it again by its
// snapshot at 9. The snapshot arrives while the follower stores the entry, or in the control later.
func changeAfterSnapshot(control bool) (bool, string) {
	storage := raft.NewMemoryStorage()
	kv.Check(storage.ApplySnapshot(snapshotOfThree(1)))
	node := raft.RestartNode(&raft.Config{ID: 1, ElectionTick: 10, HeartbeatTick: 1,
		Storage: storage, MaxSizePerMsg: 4096, MaxInflightMsgs: 256,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}})
	defer node.Stop()
	sendSnapshot := func() { sendFromLeader(node, pb.MsgSnap, &pb.Message{Snapshot: snapshotOfThree(9)}) }

	change := &pb.ConfChange{Type: pb.ConfChangeAddNode.Enum(), NodeId: new(uint64(4))}
	entries := entry(2, 0)
	entries[0].Type, entries[0].Data = pb.EntryConfChange.Enum(), kv.Must(proto.Marshal(change))
	sendFromLeader(node, pb.MsgApp, &pb.Message{Index: new(uint64(1)), LogTerm: new(uint64(1)),
		Entries: entries, Commit: new(uint64(2))})
	ready := <-node.Ready()
	if !control {
		sendSnapshot()
	}
	kv.Check(storage.Append(ready.Entries))
	for range ready.CommittedEntries {
		node.ApplyConfChange(change)
	}
	node.Advance()
	if control {
		sendSnapshot()
	}
	kv.Check(storage.ApplySnapshot((<-node.Ready()).Snapshot))
	node.Advance()

	voters := node.Status().Config.Voters
	return len(voters.IDs()) != 3, fmt.Sprintf("after a snapshot of (1 2 3), the voters are %s", voters)
}
