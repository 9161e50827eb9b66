// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"io"
	"os"

	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"kv"
)

var walDirectory, snapDirectory = kv.Directory + "/wal", kv.Directory + "/snap"

// storage backs a MemoryStorage with etcd's write-ahead log and snapshot files.
type storage struct {
	*raft.MemoryStorage
	wal       *wal.WAL
	snapshots *snap.Snapshotter
}

func openStorage() *storage {
	wal.SegmentSizeBytes = 8 << 10 // so that a short run fills a segment
	kv.Check(os.MkdirAll(snapDirectory, 0o700))
	if !wal.Exist(walDirectory) {
		kv.Check(kv.Must(wal.Create(logger, walDirectory, nil)).Close())
	}
	s := &storage{MemoryStorage: raft.NewMemoryStorage()}
	s.snapshots = snap.New(logger, snapDirectory)
	valid := kv.Must(wal.ValidSnapshotEntries(logger, walDirectory))
	if valid[len(valid)-1].GetIndex() == 0 {
		s.readLog(valid[0])
		s.bootstrap()
		return s
	}
	snapshot := kv.Must(s.snapshots.LoadNewestAvailable(valid))
	state, entries := s.readLog(recordOf(snapshot))
	kv.Check(s.ApplySnapshot(snapshot))
	kv.Check(s.SetHardState(state))
	kv.Check(s.Append(entries))
	return s
}

// readLog opens the log, and repairs a torn write at its end.
func (s *storage) readLog(start *walpb.Snapshot) (*pb.HardState, []*pb.Entry) {
	for repaired := false; ; repaired = true {
		s.wal = kv.Must(wal.Open(logger, walDirectory, start))
		_, state, entries, err := s.wal.ReadAll()
		if err == nil {
			return state, entries
		}
		kv.Check(s.wal.Close())
		if repaired || !errors.Is(err, io.ErrUnexpectedEOF) || !wal.Repair(logger, walDirectory) {
			panic(err)
		}
	}
}

// bootstrap stores the initial voters as a snapshot, which RawNode.Bootstrap recommends.
func (s *storage) bootstrap() {
	one, members := uint64(1), &pb.ConfState{}
	for _, name := range kv.Peers {
		members.Voters = append(members.Voters, kv.Number(name))
	}
	metadata := &pb.SnapshotMetadata{Index: &one, Term: &one, ConfState: members}
	s.save(raft.Ready{
		HardState: &pb.HardState{Term: &one, Commit: &one},
		Snapshot:  &pb.Snapshot{Metadata: metadata, Data: new(kv.State).Save()},
	})
}

func recordOf(snapshot *pb.Snapshot) *walpb.Snapshot {
	m := snapshot.Metadata
	return &walpb.Snapshot{Index: m.Index, Term: m.Term, ConfState: m.ConfState}
}

func (s *storage) saveSnapshot(snapshot *pb.Snapshot) {
	kv.Check(s.snapshots.SaveSnap(snapshot))
	kv.Check(s.wal.SaveSnapshot(recordOf(snapshot)))
}

// save persists a Ready, in the same order as etcd's server.
func (s *storage) save(ready raft.Ready) {
	hasSnapshot := !raft.IsEmptySnap(ready.Snapshot)
	if hasSnapshot {
		s.saveSnapshot(ready.Snapshot)
	}
	kv.Check(s.wal.Save(ready.HardState, ready.Entries))
	if hasSnapshot {
		kv.Check(s.wal.Sync())
		kv.Check(s.ApplySnapshot(ready.Snapshot))
	}
	if !raft.IsEmptyHardState(ready.HardState) {
		kv.Check(s.SetHardState(ready.HardState))
	}
	kv.Check(s.Append(ready.Entries))
}

// compact takes a snapshot and truncates the log, if enough entries have been applied.
func (s *storage) compact(applied uint64, members *pb.ConfState, state *kv.State) {
	if applied < kv.Must(s.Snapshot()).Metadata.GetIndex()+kv.SnapshotEntries {
		return
	}
	s.saveSnapshot(kv.Must(s.CreateSnapshot(applied, members, state.Save())))
	reportSaved(raft.Ready{Snapshot: kv.Must(s.Snapshot())})
	kv.Check(s.wal.ReleaseLockTo(applied))
	if applied >= kv.Must(s.FirstIndex())+kv.TrailingEntries {
		kv.ReportLine("cut", kv.Must(s.FirstIndex()), applied-kv.TrailingEntries)
		kv.Check(s.Compact(applied - kv.TrailingEntries))
	}
}
