// SPDX-License-Identifier: Apache-2.0

// The etcd server with small WAL segments, so that a run cuts and purges them. No flag does that.
package main

import (
	"os"

	"go.etcd.io/etcd/server/v3/etcdmain"
	"go.etcd.io/etcd/server/v3/storage/wal"
)

func main() {
	wal.SegmentSizeBytes = 8 << 10
	etcdmain.Main(os.Args)
}
