// SPDX-License-Identifier: Apache-2.0

// Reproduces the bugs in ../README.md without muster: go run ./reproductions NAME [--control]
package main

import (
	"io"
	"net"
	"sync/atomic"
	"time"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/config"
	sm "github.com/lni/dragonboat/v3/statemachine"

	"kv"
	"kv/reproduction"
)

const cluster = 1

// machine has no state. Updates wait for as long as it is slow.
type machine struct {
	isSlow  atomic.Bool
	updates atomic.Int64
	closed  chan struct{}
}

func newMachine() *machine { return &machine{closed: make(chan struct{})} }

func (m *machine) Update([]byte) (sm.Result, error) {
	m.updates.Add(1)
	reproduction.Await("the end of the delay", func() bool { return !m.isSlow.Load() })
	return sm.Result{}, nil
}
func (m *machine) SaveSnapshot(io.Writer, sm.ISnapshotFileCollection, <-chan struct{}) error {
	return nil
}
func (m *machine) RecoverFromSnapshot(io.Reader, []sm.SnapshotFile, <-chan struct{}) error {
	return nil
}
func (m *machine) Lookup(any) (any, error) { return nil, nil }
func (m *machine) Close() error {
	close(m.closed)
	return nil
}

func hostConfig(directory string) config.NodeHostConfig {
	free := kv.Must(net.Listen("tcp", "127.0.0.1:0"))
	defer free.Close()
	c := config.NodeHostConfig{RTTMillisecond: 50, RaftAddress: free.Addr().String()}
	c.NodeHostDir = directory
	c.Expert.LogDB = config.GetTinyMemLogDBConfig()
	c.Expert.LogDB.Shards = 1
	return c
}

func newHost() *dragonboat.NodeHost { return kv.Must(dragonboat.NewNodeHost(hostConfig("data"))) }

// start joins the group if there are no initial members.
func start(host *dragonboat.NodeHost, id uint64, initial map[uint64]string, m *machine) error {
	return host.StartCluster(initial, initial == nil, func(_, _ uint64) sm.IStateMachine { return m },
		config.Config{ClusterID: cluster, NodeID: id, ElectionRTT: 10, HeartbeatRTT: 1})
}

func canRead(host *dragonboat.NodeHost) bool {
	read, err := host.ReadIndex(cluster, time.Second)
	if err != nil {
		return false
	}
	result := <-read.ResultC()
	return result.Completed()
}

func awaitLeader(host *dragonboat.NodeHost) {
	reproduction.Await("a leader", func() bool { return canRead(host) })
}

func main() {
	reproduction.Main(map[string]reproduction.Func{
		"clock_steps_back": clockStepsBack,
		"empty_flag_file":  emptyFlagFile,
		"replaced_replica": reproduction.Panics("from two incarnations found", replacedReplica),
	})
}
