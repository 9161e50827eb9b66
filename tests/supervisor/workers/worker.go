// SPDX-License-Identifier: Apache-2.0
package main

import (
    "fmt"
    "math/rand"
    "net"
    "time"
)

func work() {
    store, err := net.Dial("tcp", "store:6379")
    for err == nil {
        reply, job := make([]byte, 1<<17), 0 // large, so that the garbage collector runs
        fmt.Fprint(store, "INCR jobs\r\n")
        _, err = store.Read(reply)
        fmt.Sscanf(string(reply[:20]), ":%d", &job)
        for key := range map[int]bool{1: true, 2: true, 3: true} {
            fmt.Println("job", job, "done", time.Now(), &job, key)
            break
        }
        time.Sleep(time.Duration(rand.Intn(500)) * time.Millisecond)
    }
    panic(err)
}

func main() {
    go work()
    go work()
    work()
}
