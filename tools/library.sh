#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Link several archives into one: library.sh OUTPUT AR OBJCOPY COMPILER… -- ARCHIVE…
# It exports only names that begin with muster_, so that others cannot conflict with names in a
# user's program. OBJCOPY is empty for Apple's linker, which hides names by itself.
set -eu
output=$1
ar=$2
objcopy=$3
shift 3
object=${output%.a}.o

# Turn the arguments into the command that links.
for word; do
    shift
    if [ "$word" != -- ]; then
        set -- "$@" "$word"
    elif [ -n "$objcopy" ]; then
        set -- "$@" -r -nostdlib -o "$object" -Wl,--whole-archive
    else
        set -- "$@" -r -nostdlib -o "$object" '-Wl,-exported_symbol,_muster_*' -Wl,-all_load
    fi
done
"$@"
[ -z "$objcopy" ] || "$objcopy" --wildcard --keep-global-symbol='muster_*' "$object"
rm -f "$output"
"$ar" rcs "$output" "$object"
rm -f "$object"
