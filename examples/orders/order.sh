#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Place one order, and note it if the shop has acknowledged it.
read -r order </proc/sys/kernel/random/uuid
curl -fsS --max-time 5 -X POST "shop:8000/orders/$order" && echo "$order" >>/tmp/acknowledged
