// SPDX-License-Identifier: Apache-2.0

package kv

import (
	"os"
	"strconv"
)

// The settings that the fuzzer varies. A node maps them to the options of its library.
var (
	SnapshotEntries = Setting("SNAPSHOT_ENTRIES", 10)
	TrailingEntries = Setting("TRAILING_ENTRIES", 5)
	BatchEntries    = Setting("BATCH_ENTRIES", 4) // so that catching up takes several messages
	PreVote         = Setting("PRE_VOTE", 1) != 0
	snapshotPadding = Setting("SNAPSHOT_PADDING", 0)
)

// Setting returns the number in an environment variable, or usual if that is not set.
func Setting(name string, usual uint64) uint64 {
	if text, isSet := os.LookupEnv(name); isSet {
		return Must(strconv.ParseUint(text, 10, 64))
	}
	return usual
}
