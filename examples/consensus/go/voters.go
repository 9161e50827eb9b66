// SPDX-License-Identifier: Apache-2.0

package kv

import (
	"fmt"
	"strings"
	"sync"
)

var reported struct {
	sync.Mutex
	voters string
}

// Names lists some of the nodes.
func Names(isListed func(node string) bool) string {
	var names []string
	for _, name := range Peers {
		if isListed(name) {
			names = append(names, name)
		}
	}
	return strings.Join(names, " ")
}

// ReportVoters prints them, unless they are the same as last time or not known yet.
func ReportVoters(voters string) {
	reported.Lock()
	defer reported.Unlock()
	if voters != reported.voters && voters != "" {
		reported.voters = voters
		fmt.Println("voters", voters)
	}
}
