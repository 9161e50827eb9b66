# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
# Bug: the index is durable before its table, on a volume that another service has prepared.
FIXED=0

cd /data || exit
if [ ! -e index ]; then
    sleep 1
    echo users >table
    [ $FIXED = 0 ] || sync table .
    : >index
    sync index .
fi
[ -s table ] || { echo 'the table is missing'; exit 1; }
exec sleep 9999
