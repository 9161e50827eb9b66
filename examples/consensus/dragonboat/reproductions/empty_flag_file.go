// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"os"

	"github.com/lni/dragonboat/v3"

	"kv"
)

// emptyFlagFile restores what a kill leaves just after the first start has created dragonboat.ds.
// In the control, the kill comes just before that.
func emptyFlagFile(control bool) (bool, string) {
	directory := kv.Must(os.MkdirTemp("", "dragonboat"))
	defer os.RemoveAll(directory)
	c := hostConfig(directory)
	kv.Must(dragonboat.NewNodeHost(c)).Stop()
	kv.Check(os.Remove(directory + "/NODEHOST.ID"))
	kv.Check(os.Remove(directory + "/dragonboat.ds"))
	if !control {
		kv.Check(os.WriteFile(directory+"/dragonboat.ds", nil, 0o600))
	}
	host, err := dragonboat.NewNodeHost(c)
	if host == nil {
		return true, fmt.Sprint("NewNodeHost returns no host, and the error ", err)
	}
	host.Stop()
	return false, "the host starts"
}
