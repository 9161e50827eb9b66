// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"

	"github.com/hashicorp/raft"

	"kv"
)

// halfSnapshots yields only the first half of a snapshot, so that the signal comes in mid-transfer.
type halfSnapshots struct {
	raft.SnapshotStore
	halfRead chan struct{}
}

func (s halfSnapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, data, err := s.SnapshotStore.Open(id)
	kv.Check(err)
	reader, writer := io.Pipe()
	go func() {
		kv.Must(io.CopyN(writer, data, meta.Size/2))
		s.halfRead <- struct{}{}
	}()
	return meta, reader, nil
}

// leadUntilSignal prints a line once it is sending a snapshot to the second follower.
func leadUntilSignal(first, second raft.Server) {
	snapshots := halfSnapshots{raft.NewInmemSnapshotStore(), make(chan struct{})}
	leader := startTCPServer(raft.NewInmemStore(), snapshots)
	initial := raft.Configuration{Servers: []raft.Server{voter(leader.id), first}}
	kv.Check(leader.BootstrapCluster(initial).Error())
	if !elects([]*server{leader}) {
		panic("no first leader")
	}
	leader.compact()
	kv.Check(leader.AddVoter(second.ID, second.Address, 0, 0).Error())
	<-snapshots.halfRead
	fmt.Println()
	select {}
}

// stalledSnapshot suspends the leader's process while it sends a snapshot. The control kills it,
// which closes the connection.
func stalledSnapshot(control bool) (bool, string) {
	if first, second, isChild := strings.Cut(os.Getenv("REPRODUCTION_FOLLOWERS"), " "); isChild {
		leadUntilSignal(voter(raft.ServerID(first)), voter(raft.ServerID(second)))
	}
	first := startTCPServer(raft.NewInmemStore(), raft.NewInmemSnapshotStore())
	second := startTCPServer(raft.NewInmemStore(), raft.NewInmemSnapshotStore())
	leader := exec.Command(kv.Must(os.Executable()), os.Args[1:]...)
	leader.Env = append(os.Environ(), fmt.Sprintf("REPRODUCTION_FOLLOWERS=%s %s", first.id, second.id))
	leader.Stderr = os.Stderr
	leader.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	output := kv.Must(leader.StdoutPipe())
	kv.Check(leader.Start())
	kv.Must(output.Read(make([]byte, 1)))
	if control {
		kv.Check(leader.Process.Kill())
	} else {
		kv.Check(leader.Process.Signal(syscall.SIGSTOP))
	}
	if elects([]*server{first, second}) {
		return false, "the other two voters elect a leader"
	}
	return true, "the other two voters have no leader after 20 s"
}
