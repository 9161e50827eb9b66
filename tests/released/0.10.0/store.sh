#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# A crash between truncating the state and writing it leaves the store unable to start.
if [ -e /state ] && [ ! -s /state ]; then
    echo "corrupt state"
    exit 1
fi
echo up
true >/state
sync
sleep 2
echo 1 >/state
sync
exec sleep 999
