// SPDX-License-Identifier: Apache-2.0
// A hashicorp/raft node with the standard TCP transport, Bolt log and file snapshots.
// Its state is a count and a checksum of all commands. Whoever leads keeps proposing.
// With BURSTS set, every node proposes, sometimes up to 60 commands at once.
package main

import (
    "fmt"
    "hash/crc32"
    "io"
    "math/rand"
    "os"
    "strings"
    "time"

    "github.com/hashicorp/raft"
    bolt "github.com/hashicorp/raft-boltdb/v2"
)

type state struct{ count, sum uint32 }

func (s *state) Apply(l *raft.Log) interface{} {
    s.count, s.sum = s.count+1, crc32.Update(s.sum, crc32.IEEETable, l.Data)
    fmt.Println("applied", s.count, s.sum)
    return nil
}
func (s *state) Snapshot() (raft.FSMSnapshot, error) { return *s, nil }
func (s *state) Restore(r io.ReadCloser) error       { _, err := fmt.Fscan(r, &s.count, &s.sum); return err }
func (s state) Release()                             {}
func (s state) Persist(sink raft.SnapshotSink) error {
    fmt.Fprintln(sink, s.count, s.sum)
    return sink.Close()
}

func must[T any](value T, err error) T {
    if err != nil {
        panic(err)
    }
    return value
}

func main() {
    me, dir := os.Getenv("MUSTER_NODE"), os.Getenv("MUSTER_STATE")
    c := raft.DefaultConfig()
    c.LocalID, c.LogLevel, c.ShutdownOnRemove = raft.ServerID(me), "INFO", false
    c.CommitTimeout = 200 * time.Millisecond
    c.SnapshotInterval, c.SnapshotThreshold, c.TrailingLogs = 2*time.Second, 10, 10
    var all raft.Configuration
    for _, name := range strings.Fields(os.Getenv("MUSTER_PEERS")) {
        all.Servers = append(all.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name + ":7000")})
    }
    store := must(bolt.NewBoltStore(dir + "/raft.db"))
    snapshots := must(raft.NewFileSnapshotStore(dir, 2, os.Stderr))
    transport := must(raft.NewTCPTransport(os.Getenv("MUSTER_ADDRESS")+":7000", nil, 3, 2*time.Second, os.Stderr))
    r := must(raft.NewRaft(c, &state{}, store, store, snapshots, transport))
    r.BootstrapCluster(all) // refused after the first start
    fmt.Println("ready")
    for bursts := os.Getenv("BURSTS") != ""; ; {
        time.Sleep(time.Duration(rand.Intn(400)) * time.Millisecond)
        n := 1
        if bursts && rand.Intn(8) == 0 {
            n += rand.Intn(60)
            fmt.Println("burst", n, r.State())
        }
        for ; n > 0 && (bursts || r.State() == raft.Leader); n-- {
            go r.Apply([]byte(fmt.Sprint(me, time.Now().UnixNano(), n)), time.Second)
        }
    }
}
