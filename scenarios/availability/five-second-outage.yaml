version: 2
name: five-second-outage
description: R4, voters echo at once, so the service outlasts a Redis outage of five seconds
tags: [availability]
seeds: 1..10
duration: 70s
cluster: {nodes: "${NODES:3}", config: {while_leading: [scheduler]}}
timeline: [{at: 30s..36s, for: 5s, store: crash}]
expect: [{event: program_term, count: 0}, {event: program_started, count: 1}]
