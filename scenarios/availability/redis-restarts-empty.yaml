version: 2
name: redis-restarts-empty
description: R20, the service keeps running when Redis restarts without its data
tags: [availability]
seeds: 1..10
duration: 70s
cluster: {nodes: "${NODES:3}", config: {while_leading: [scheduler]}}
store: {persistence: none}
timeline: [{at: 30s..36s, for: 1s, store: crash}]
expect: [{event: program_term, count: 0}, {event: record_restored, count: 1}]
