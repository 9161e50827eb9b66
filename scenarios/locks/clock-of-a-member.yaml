# The key holds a time, and the clock of one member is 5 s ahead of the others: to it every lock has expired.
# What helps: let Redis expire the key (token.lua).
include: [locks.inc.yaml]
name: clock-of-a-member
description: times that one member writes mean nothing to another
seeds: 1..20
cluster: {process: timestamp.lua}
clocks: {app2: {wall_offset: +5s}}
expect_failure: one_leader
