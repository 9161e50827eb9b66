# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
# Bug: a restarted container takes its own pid for that of a running instance.
FIXED=0

if [ -s /pid ] && read -r old </pid && kill -0 "$old"; then
    [ "$FIXED.$old" = "1.$$" ] || { echo 'already running'; exit 1; }
fi
echo $$ >/pid
sync /pid /
exec sleep 9999
