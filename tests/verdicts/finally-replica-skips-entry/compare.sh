# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
read -r log <"$MUSTER_STATE/log"
[ "$log" = 'entry1 entry2 entry3' ] || { echo 'the replica differs'; exit 1; }
