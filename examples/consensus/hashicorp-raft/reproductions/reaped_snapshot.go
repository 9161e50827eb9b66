// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"os"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"kv"
	"kv/reproduction"
)

// countingSnapshots counts the snapshots that cannot be opened.
type countingSnapshots struct {
	raft.SnapshotStore
	failures atomic.Int32
}

func (s *countingSnapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, data, err := s.SnapshotStore.Open(id)
	if err != nil {
		s.failures.Add(1)
	}
	return meta, data, err
}

// reapedSnapshot gives a follower two snapshots that are newer than the next leader's, and loses its
// reply to that leader's first entry. In the control, the reply arrives.
func reapedSnapshot(control bool) (bool, string) {
	directory := kv.Must(os.MkdirTemp("", "reproduction"))
	defer os.RemoveAll(directory)
	files := &countingSnapshots{SnapshotStore: kv.Must(raft.NewFileSnapshotStore(directory, 2, io.Discard))}
	servers := startCluster(3)
	old, next, follower := servers[0], servers[1], servers[2]
	catchUp := func(s *server) {
		reproduction.Await("a follower", func() bool { return s.AppliedIndex() == old.LastIndex() })
	}
	block(servers[:1], servers[2:])
	kv.Check(follower.Shutdown().Error())
	old.compact()
	catchUp(next)
	reproduction.Await("its state", func() bool { return len(next.state.Logs()) == len(old.state.Logs()) })
	kv.Check(next.Snapshot().Error())
	old.write()
	kv.Check(old.Snapshot().Error())
	follower.snapshots = files
	follower.start()
	connect(servers...)
	block(servers[2:], servers[:2]) // so that it wins no election
	catchUp(follower)
	time.Sleep(2 * time.Millisecond) // a snapshot's name ends with the time
	kv.Check(follower.Snapshot().Error())

	next.transport.losesReply.Store(!control)
	block(servers[1:2], servers[:1])
	kv.Check(old.Shutdown().Error())
	reproduction.Await("the next leader", func() bool { return next.State() == raft.Leader })
	connect(next, follower)
	next.Apply([]byte("x"), 0)
	if reproduction.Within(20*time.Second, func() bool { return next.CommitIndex() > old.LastIndex() }) {
		return false, "the next leader commits"
	}
	return files.failures.Load() > 0,
		fmt.Sprintf("nothing commits for 20 s, and the follower fails to open %d snapshots", files.failures.Load())
}
