// SPDX-License-Identifier: Apache-2.0

// Package kv is the part of a node that is the same for every Go library: the state machine, and
// the requests on standard input. See docs/reference/consensus.md.
package kv

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
)

// Timeout is just below that of the workload, so that a reply can still say what went wrong.
const Timeout = 900 * time.Millisecond

// This node's name, its data directory, and the initial voters.
var (
	Self      = os.Getenv("MUSTER_NODE")
	Directory = os.Getenv("MUSTER_STATE")
	Peers     = strings.Fields(os.Getenv("MUSTER_PEERS"))
)

// ErrRefused marks a request that was never proposed.
var ErrRefused = errors.New("refused")

// Library is what a node implements. The methods are called concurrently.
type Library interface {
	IsLeader() bool
	// Write returns nil once the command has been passed to State.Apply.
	Write(ctx context.Context, command []byte) error
	// Read returns the result of State.Get, and is linearizable.
	Read(ctx context.Context, key string) (any, error)
	Add(ctx context.Context, node string) error
	Remove(ctx context.Context, node string) error
	Transfer(ctx context.Context, node string) error
}

type request struct {
	ID     uint64
	F, Key string
	Value  json.RawMessage
}

func (r request) perform(library Library) (any, error) {
	ctx, cancel := context.WithTimeout(context.Background(), Timeout)
	defer cancel()
	node := strings.Trim(string(r.Value), `"`)
	// A few requests are enough to test forwarding. All of them would triple the cost of a run.
	mayForward := (r.F == "read" || r.F == "write") && r.ID%8 == 0
	switch {
	case !mayForward && !library.IsLeader():
		return nil, ErrRefused
	case r.F == "read":
		return library.Read(ctx, r.Key)
	case r.F == "write":
		command := fmt.Appendf(nil, "%s %s", r.Key, r.Value)
		if r.ID%3 == 0 { // a power failure can only tear an entry that spans several sectors
			command = append(command, strings.Repeat(" ", 1200)...)
		}
		return nil, library.Write(ctx, command)
	case r.F == "add":
		return nil, library.Add(ctx, node)
	case r.F == "remove":
		return nil, library.Remove(ctx, node)
	case r.F == "transfer":
		return nil, library.Transfer(ctx, node)
	}
	panic("unknown request " + r.F)
}

func (r request) answer(library Library) {
	reply := map[string]any{"id": r.ID}
	switch value, err := r.perform(library); {
	case err == nil:
		reply["type"], reply["value"] = "ok", value
	case r.F == "write" && !errors.Is(err, ErrRefused):
		reply["type"], reply["error"] = "info", err.Error()
	default:
		reply["type"], reply["error"] = "fail", err.Error()
	}
	fmt.Printf("%s\n", Must(json.Marshal(reply)))
}

// Serve answers requests until standard input ends.
func Serve(library Library) {
	fmt.Println("ready")
	for input := json.NewDecoder(os.Stdin); ; {
		var r request
		err := input.Decode(&r)
		if err == io.EOF {
			return
		}
		Check(err)
		go r.answer(library)
	}
}

// Number returns the position of a node in Peers, from 1.
func Number(node string) uint64 {
	for i, peer := range Peers {
		if peer == node {
			return uint64(i + 1)
		}
	}
	panic("unknown node " + node)
}

// Check panics on an error.
func Check(err error) {
	if err != nil {
		panic(err)
	}
}

// Must returns the value, or panics on an error.
func Must[T any](value T, err error) T {
	Check(err)
	return value
}
