// SPDX-License-Identifier: Apache-2.0

package kv

import (
	"fmt"
	"os"
	"strings"
	"sync"
)

// Lines collects `raft` lines. See docs/reference/consensus.md.
type Lines struct {
	text  []byte
	last  map[string]string // by key, for Changed
	heard map[string]bool   // since the latest Ask
}

var (
	lines      = Lines{last: map[string]string{}}
	linesMutex sync.Mutex
)

// Report prints the lines that a function adds, in one write. Only one such function runs at a time.
func Report(add func(l *Lines)) {
	linesMutex.Lock()
	defer linesMutex.Unlock()
	add(&lines)
	if len(lines.text) > 0 {
		Must(os.Stdout.Write(lines.text))
		lines.text = lines.text[:0]
	}
}

// ReportLine prints one line.
func ReportLine(words ...any) { Report(func(l *Lines) { l.Add(words...) }) }

// Add appends a line.
func (l *Lines) Add(words ...any) { l.text = fmt.Appendln(append(l.text, "raft "...), words...) }

// Changed appends a line, unless the last one with this key was the same.
func (l *Lines) Changed(key string, words ...any) {
	if line := fmt.Sprintln(words...); l.last[key] != line {
		l.last[key] = line
		l.Add(words...)
	}
}

// Ask adds the beginning of a read.
func (l *Lines) Ask(id any) {
	l.heard = map[string]bool{}
	l.Add("ask", id)
}

// Heard adds a follower's reply, if it is the first since a read began.
func (l *Lines) Heard(peer string) {
	if l.heard != nil && !l.heard[peer] {
		l.heard[peer] = true
		l.Add("heard", peer)
	}
}

// List turns the result of Names into one word.
func List(names string) string {
	if names == "" {
		return "none"
	}
	return strings.ReplaceAll(names, " ", ",")
}
