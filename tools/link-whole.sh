#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Optimise a library of gcc's intermediate code as a whole, into one of machine code:
# link-whole.sh OUTPUT INPUT AR OBJCOPY COMPILER…
set -eu
output=$1
input=$2
ar=$3
objcopy=$4
shift 4
object=${output%.a}.o

"$@" -flto=auto -flinker-output=nolto-rel -r -nostdlib -o "$object" -Wl,--whole-archive "$input"
# gcc makes some static functions global, under names with a dot that recur in other libraries.
"$objcopy" --wildcard --localize-symbol='*.*' "$object"
rm -f "$output"
"$ar" rcs "$output" "$object"
rm -f "$object"
