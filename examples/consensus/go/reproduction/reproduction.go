// SPDX-License-Identifier: Apache-2.0

// Package reproduction runs the programs that show a library's bugs without muster.
package reproduction

import (
	"fmt"
	"os"
	"time"
)

// Func returns whether the library misbehaved, and what it did. The control has no decisive fault.
type Func func(control bool) (isBug bool, outcome string)

// Main runs the reproduction that the command line names, and prints its outcome.
func Main(all map[string]Func) {
	control := len(os.Args) == 3 && os.Args[2] == "--control"
	if len(os.Args) != 2 && !control || all[os.Args[1]] == nil {
		fmt.Fprintln(os.Stderr, "usage: go run ./reproductions NAME [--control]; see README.md")
		os.Exit(2)
	}
	if isBug, outcome := all[os.Args[1]](control); isBug {
		fmt.Println("bug:", outcome)
	} else {
		fmt.Println("correct:", outcome)
	}
}

// Within reports whether the condition becomes true in time.
func Within(limit time.Duration, condition func() bool) bool {
	for start := time.Now(); time.Since(start) < limit; time.Sleep(10 * time.Millisecond) {
		if condition() {
			return true
		}
	}
	return false
}

// Await panics unless the condition becomes true.
func Await(what string, condition func() bool) {
	if !Within(time.Minute, condition) {
		panic("timed out waiting for " + what)
	}
}
