// SPDX-License-Identifier: Apache-2.0

package kv

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"sync"
)

type contents struct {
	Count  uint64
	Values map[string]uint64
}

// State is the state machine. Its zero value is empty, and it is safe for concurrent use.
type State struct {
	mutex sync.Mutex
	data  contents
}

// Apply executes a command that was given to Library.Write.
func (s *State) Apply(command []byte) {
	var key string
	var value uint64
	Must(fmt.Sscan(string(command), &key, &value))
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.data.Values == nil {
		s.data.Values = map[string]uint64{}
	}
	s.data.Values[key] = value
	s.data.Count++
	fmt.Println("applied", s.data.Count, value)
}

// Get returns the value of a key, or nil.
func (s *State) Get(key string) any {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if value, ok := s.data.Values[key]; ok {
		return value
	}
	return nil
}

// Save returns a snapshot.
func (s *State) Save() []byte {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	fmt.Println("snapshot", s.data.Count)
	// The padding comes first, so that a snapshot that is cut short does not load.
	return append(make([]byte, snapshotPadding), Must(json.Marshal(s.data))...)
}

// Load replaces the state with a snapshot. After an error, the state is unchanged.
func (s *State) Load(snapshot io.Reader) error {
	var data contents
	text, err := io.ReadAll(snapshot)
	if err == nil {
		err = json.Unmarshal(text[bytes.LastIndexByte(text, 0)+1:], &data)
	}
	if err != nil {
		return err
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.data = data
	fmt.Println("restored", data.Count)
	return nil
}
