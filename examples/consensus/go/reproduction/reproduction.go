// SPDX-License-Identifier: Apache-2.0

// Package reproduction runs the programs that show a library's bugs without muster.
package reproduction

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"time"

	"kv"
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

// Panics runs the steps in a child process and an empty directory. The bug is a panic with this text.
func Panics(text string, steps func(control bool)) Func {
	return func(control bool) (bool, string) {
		if os.Getenv("REPRODUCTION_CHILD") != "" {
			steps(control)
			os.Exit(0)
		}
		child := exec.Command(kv.Must(os.Executable()), os.Args[1:]...)
		child.Env = append(os.Environ(), "REPRODUCTION_CHILD=1")
		child.Dir = kv.Must(os.MkdirTemp("", "reproduction"))
		defer os.RemoveAll(child.Dir)
		log, err := child.CombinedOutput()
		if err == nil {
			return false, "no panic"
		}
		line := regexp.MustCompile(`(?m)^panic: .*`).Find(log)
		if !bytes.Contains(line, []byte(text)) {
			panic(string(log))
		}
		return true, string(line)
	}
}
