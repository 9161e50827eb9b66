// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"kv"
)

// slowTermStore calls a function before it stores term 6.
type slowTermStore struct {
	*raft.InmemStore
	meanwhile func()
}

func (s slowTermStore) SetUint64(key []byte, value uint64) error {
	if string(key) == "CurrentTerm" && value == 6 {
		s.meanwhile()
	}
	return s.InmemStore.SetUint64(key, value)
}

// fallingTerm sends a server a vote request of term 6, and a heartbeat of term 7 just before it
// stores term 6. In the control, the heartbeat comes afterwards.
func fallingTerm(control bool) (bool, string) {
	listen := func() *raft.NetworkTransport {
		return kv.Must(raft.NewTCPTransport("127.0.0.1:0", nil, 3, 5*time.Second, io.Discard))
	}
	from := func(peer string) raft.RPCHeader {
		return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(peer), Addr: []byte(peer)}
	}
	s, own, peers := &server{id: "follower"}, listen(), listen()
	var reply raft.AppendEntriesResponse
	during, after := func() {
		heartbeat := &raft.AppendEntriesRequest{RPCHeader: from("leader"), Term: 7}
		kv.Check(peers.AppendEntries(s.id, own.LocalAddr(), heartbeat, &reply))
	}, func() {}
	if control {
		during, after = after, during
	}
	store := slowTermStore{raft.NewInmemStore(), during}
	s.Raft = kv.Must(raft.NewRaft(s.config(), &raft.MockFSM{}, store, store, raft.NewInmemSnapshotStore(), own))
	request := &raft.RequestVoteRequest{RPCHeader: from("candidate"), Term: 6}
	kv.Check(peers.RequestVote(s.id, own.LocalAddr(), request, &raft.RequestVoteResponse{}))
	after()
	stored := kv.Must(store.GetUint64([]byte("CurrentTerm")))
	return stored < reply.Term, fmt.Sprintf("after a reply in term %d, the stored term is %d", reply.Term, stored)
}
