// SPDX-License-Identifier: Apache-2.0

// Works in the loop that the argument names until a timer says stop, and prints the iterations.
package main

import (
    "context"
    "os"
    "runtime"
    "sync"
    "sync/atomic"
    "time"
)

var (
    ctx, cancel = context.WithCancel(context.Background())
    closed      = make(chan int)
    mutex       sync.Mutex
    shared      sync.RWMutex
    stop        bool
    count, flag int64
)

var loops = map[string]func(){
    "mutex": func() {
        for done := false; !done; count++ {
            mutex.Lock()
            done = stop
            mutex.Unlock()
        }
    },
    "rwmutex": func() {
        for done := false; !done; count++ {
            shared.RLock()
            done = stop
            shared.RUnlock()
        }
    },
    "atomic": func() {
        for atomic.LoadInt64(&flag) == 0 {
            atomic.AddInt64(&count, 1)
        }
    },
    "context": func() {
        for ctx.Err() == nil {
            count++
        }
    },
    "closed": func() {
        for ; ; count++ {
            select {
            case <-ctx.Done():
                return
            case <-closed:
            }
        }
    },
    "default": func() {
        for ; ; count++ {
            select {
            case <-ctx.Done():
                return
            default:
            }
        }
    },
}

func main() {
    finished := make(chan int)
    close(closed)
    go func() {
        loops[os.Args[1]]()
        close(finished)
    }()
    time.Sleep(5 * time.Millisecond)
    runtime.GC() // must preempt the loop, and scan its stack
    mutex.Lock()
    shared.Lock()
    stop = true
    shared.Unlock()
    mutex.Unlock()
    atomic.StoreInt64(&flag, 1)
    cancel()
    <-finished
    println(count)
}
