#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
total=$(curl -fsS bank:8000) || exit
[ "$total" = 100 ] || { echo "the accounts hold $total, not 100"; exit 1; }
