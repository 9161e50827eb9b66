# Three members on the origin's wire: one lock, votes as JSON, no epochs in the store.
version: 2
seeds: 1..20
duration: 120s
tags: [wire]
cluster: {process: muster, nodes: 3, config: {coordinator: {type: redis, wire: astra}}}
network: {latency: 1ms..5ms}
