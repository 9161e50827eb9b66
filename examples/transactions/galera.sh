#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Start a server as its systemd unit does: recover the position, then join. db1 founds the cluster.
PATH=$PATH:/usr/sbin
if [ -e /started ]; then
    position=$(mariadbd --wsrep-recover 2>&1 | sed -n 's/.*Recovered position: //p')
    set -- "--wsrep-start-position=$position"
elif [ "$MUSTER_NODE" = db1 ]; then
    set -- --wsrep-new-cluster
fi
touch /started
sync
exec mariadbd "$@"
