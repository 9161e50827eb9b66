// SPDX-License-Identifier: Apache-2.0
// A register server with one planted race, and its client: `store BUG` and `store client`.
//
//    none      correct
//    fill      a reader fills the cache with a file that a writer has replaced since
//    truncate  the file is rewritten in place, and an empty file counts as no value
package main

import (
    "bufio"
    "encoding/json"
    "fmt"
    "net"
    "os"
    "sync"
    "time"
)

type op struct {
    ID    int    `json:"id"`
    F     string `json:"f,omitempty"`
    Type  string `json:"type,omitempty"`
    Value *int   `json:"value"`
}

var (
    bug     = os.Args[1]
    path    = os.Getenv("MUSTER_STATE") + "/value"
    writing sync.Mutex // orders writers
    mu      sync.Mutex // guards the cache
    cache   = map[string]*int{}
)

func load() (value *int) {
    data, _ := os.ReadFile(path)
    json.Unmarshal(data, &value)
    return value
}

func read() *int {
    if bug == "none" || bug == "truncate" {
        writing.Lock()
        defer writing.Unlock()
    }
    mu.Lock()
    value, ok := cache["register"]
    mu.Unlock()
    if !ok {
        value = load()
        mu.Lock()
        cache["register"] = value
        mu.Unlock()
    }
    return value
}

func syncDirectory() {
    directory, _ := os.Open(os.Getenv("MUSTER_STATE"))
    directory.Sync()
    directory.Close()
}

func write(value *int) {
    writing.Lock()
    defer writing.Unlock()
    data, _ := json.Marshal(value)
    target := path + ".new"
    if bug == "truncate" {
        target = path
    }
    file, _ := os.Create(target)
    file.Write(data)
    file.Sync()
    file.Close()
    os.Rename(target, path)
    syncDirectory()
    mu.Lock()
    delete(cache, "register")
    mu.Unlock()
}

func serve(c net.Conn) {
    defer c.Close()
    in, out := json.NewDecoder(c), json.NewEncoder(c)
    for o := (op{}); in.Decode(&o) == nil; o = (op{}) {
        if o.F == "read" {
            o.Value = read()
        } else {
            write(o.Value)
        }
        out.Encode(op{ID: o.ID, Type: "ok", Value: o.Value})
    }
}

func client() {
    var c net.Conn
    var replies *bufio.Reader
    for in := bufio.NewScanner(os.Stdin); in.Scan(); {
        var o op
        var err error
        var reply string
        json.Unmarshal(in.Bytes(), &o)
        if c == nil {
            c, err = net.DialTimeout("tcp", "server:7000", time.Second)
            replies = bufio.NewReader(c)
        }
        if err != nil {
            fmt.Printf(`{"id": %d, "type": "fail"}`+"\n", o.ID)
            continue
        }
        c.SetDeadline(time.Now().Add(time.Second))
        fmt.Fprintf(c, "%s\n", in.Bytes())
        if reply, err = replies.ReadString('\n'); err != nil {
            c.Close()
            c, reply = nil, fmt.Sprintf(`{"id": %d, "type": "info"}`+"\n", o.ID)
        }
        fmt.Print(reply)
    }
}

func main() {
    if bug == "client" {
        client()
        return
    }
    syncDirectory() // a killed server may have left a value that a power failure would undo
    listener, _ := net.Listen("tcp", ":7000")
    fmt.Println("ready")
    for {
        c, _ := listener.Accept()
        go serve(c)
    }
}
