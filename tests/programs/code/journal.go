// SPDX-License-Identifier: Apache-2.0

// Behaves like journal.c.
package main

import (
    "os"
    "time"
)

type Log struct {
    file    *os.File
    entries int
}

func (l *Log) flush() {
    l.file.Sync() // syncs
}

func (l *Log) cut() {
    println("cut") // cuts
    l.flush()
    println("done")
}

func (l *Log) append() {
    l.file.WriteString("entry\n")
    l.flush()
    l.entries++
    if l.entries%3 == 0 {
        l.cut()
    }
}

func repair() {
    println("repair") // repairs
}

func compact() {
    println("compact") // compacts
}

func main() {
    if _, err := os.Stat("journal"); err == nil {
        repair()
    }
    if len(os.Args) > 1 {
        compact()
    }
    file, _ := os.Create("journal")
    l := Log{file: file}
    for {
        time.Sleep(time.Second)
        l.append()
    }
}
