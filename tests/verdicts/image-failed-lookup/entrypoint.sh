# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
# Bug: the proxy takes a failed lookup for a config error, although the server is only down.
FIXED=0

while sleep 0.5; do
    getent hosts db >/dev/null || [ $FIXED = 1 ] || { echo 'host not found in upstream'; exit 1; }
done
