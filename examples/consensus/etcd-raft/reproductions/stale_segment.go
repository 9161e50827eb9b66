// SPDX-License-Identifier: Apache-2.0

// Shows the bugs in ../README.md without muster.
package main

import (
	"os"
	"path/filepath"

	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	pb "go.etcd.io/raft/v3/raftpb"

	"kv"
	"kv/reproduction"
)

func entry(index uint64, size int64) []*pb.Entry {
	return []*pb.Entry{{Term: new(uint64(1)), Index: &index, Data: make([]byte, size)}}
}

// staleSegment restores what a kill leaves just before the rename of a new segment, and then saves
// one entry without a new hard state. In the control, the kill comes before the segment's header.
func staleSegment(control bool) (bool, string) {
	parent := kv.Must(os.MkdirTemp("", "etcd"))
	defer os.RemoveAll(parent)
	directory := parent + "/wal"
	log := kv.Must(wal.Create(nil, directory, nil))
	kv.Check(log.Save(&pb.HardState{Term: new(uint64(1))}, entry(1, wal.SegmentSizeBytes+8192)))
	kv.Check(log.Close())
	kv.Check(os.Rename(kv.Must(filepath.Glob(directory + "/*.wal"))[1], directory+"/0.tmp"))
	if control {
		kv.Check(os.Truncate(directory+"/0.tmp", 0))
	}

	log = kv.Must(wal.Open(nil, directory, &walpb.Snapshot{}))
	_, _, _, err := log.ReadAll()
	kv.Check(err)
	kv.Check(log.Save(&pb.HardState{}, entry(2, 1)))
	kv.Check(log.Close())

	// etcd's server starts with this call, and exits if it fails.
	if _, err := wal.ValidSnapshotEntries(nil, directory); err != nil {
		return true, err.Error()
	}
	return false, "the log opens"
}

func main() {
	reproduction.Main(map[string]reproduction.Func{
		"stale_segment": staleSegment, "change_after_snapshot": changeAfterSnapshot})
}
