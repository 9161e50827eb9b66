// SPDX-License-Identifier: Apache-2.0

package kv

import (
	"fmt"
	"strings"
	"sync"
)

// Membership is implemented by a Library that reports its voters.
type Membership interface {
	// PollVoters calls ReportVoters with the library's current view, if it has one.
	PollVoters()
}

var reported struct {
	sync.Mutex
	voters string
}

// ReportVoters prints the nodes that vote, unless they are the same as last time.
func ReportVoters(votes func(node string) bool) {
	var names []string
	for _, name := range Peers {
		if votes(name) {
			names = append(names, name)
		}
	}
	reported.Lock()
	defer reported.Unlock()
	if voters := strings.Join(names, " "); voters != reported.voters && voters != "" {
		reported.voters = voters
		fmt.Println("voters", voters)
	}
}
