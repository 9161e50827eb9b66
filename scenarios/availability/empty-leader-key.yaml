version: 2
name: empty-leader-key
description: R11, an empty string in place of the leader record causes no flood of renewals
tags: [availability]
seeds: 1..10
duration: 70s
timeline: [{at: 30s, store: set, key: "{muster:muster}:leader", value: ""}]
expect: [{counter: store_commands, at_most: 1500}, {event: leader_lost, count: 0}]
