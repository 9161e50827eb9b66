# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
# Bug: the migration is marked as done before its table is durable.
FIXED=0

cd /data || exit
if [ ! -e migrated ]; then
    sleep 1
    echo users >table
    [ $FIXED = 0 ] || sync table .
    : >migrated
    sync migrated .
fi
[ -s table ] || { echo 'the table is missing'; exit 1; }
exec sleep 9999
