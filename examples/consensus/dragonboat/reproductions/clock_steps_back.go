// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"reflect"
	"sync/atomic"
	"time"
	"unsafe"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/goutils/netutil/facebookgo/clock"
	circuit "github.com/lni/goutils/netutil/rubyist/circuitbreaker"

	"kv"
	"kv/reproduction"
)

// steppedClock returns what time.Now would after a step of the system clock: the wall reading is
// behind, and the monotonic one is not. Time.Add moves both, and so would fail a correct breaker too.
type steppedClock struct {
	clock.Clock
	secondsBehind atomic.Int64
}

func (c *steppedClock) Now() time.Time {
	now, seconds := time.Now(), c.secondsBehind.Load()
	stepped := now
	*(*uint64)(unsafe.Pointer(&stepped)) -= uint64(seconds) << 30 // the seconds in Time.wall
	if stepped.Unix() != now.Unix()-seconds || stepped.Sub(now) != 0 {
		panic("the layout of time.Time has changed")
	}
	return stepped
}

// breakerTo needs reflection, because the host does not export its transport.
func breakerTo(host *dragonboat.NodeHost, address string) *circuit.Breaker {
	field := reflect.ValueOf(host).Elem().FieldByName("transport")
	transport := reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem().Interface()
	return transport.(interface{ GetCircuitBreaker(string) *circuit.Breaker }).GetCircuitBreaker(address)
}

// clockStepsBack restarts one of two voters. While it is down, the other's wall clock steps back by
// an hour. The control has no step.
func clockStepsBack(control bool) (bool, string) {
	directory := kv.Must(os.MkdirTemp("", "dragonboat"))
	defer os.RemoveAll(directory)
	host := kv.Must(dragonboat.NewNodeHost(hostConfig(directory + "/host")))
	defer host.Stop()
	peerConfig := hostConfig(directory + "/peer")
	peer := kv.Must(dragonboat.NewNodeHost(peerConfig))
	breaker := breakerTo(host, peer.RaftAddress())
	wall := &steppedClock{Clock: breaker.Clock}
	breaker.Clock = wall

	voters := map[uint64]string{1: host.RaftAddress(), 2: peer.RaftAddress()}
	kv.Check(start(host, 1, voters, newMachine()))
	kv.Check(start(peer, 2, voters, newMachine()))
	awaitLeader(host)
	peer.Stop()
	reproduction.Await("a failed connection", breaker.Tripped)
	if !control {
		wall.secondsBehind.Store(3600)
	}
	peer = kv.Must(dragonboat.NewNodeHost(peerConfig))
	defer peer.Stop()
	kv.Check(start(peer, 2, voters, newMachine()))
	if reproduction.Within(20*time.Second, func() bool { return canRead(host) }) {
		return false, "reads resume after the restart"
	}
	wall.secondsBehind.Store(0)
	awaitLeader(host)
	return true, "no read completes for 20 s after the restart; they resume when the clock catches up"
}
