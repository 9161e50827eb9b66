# Common part of scenarios about work: five nodes that take items, purges as work, short times for runs.
# Never run by itself.
version: 2
seeds: 1..20
duration: 240s
cluster: {process: muster, nodes: 5, config: {work_items: 64, work_timeout: 5s}}
network: {latency: 1ms..5ms}
targets: {cache: {runs: cache_purge, takes: 200ms}}
always: [work_once]
eventually: [work_ends]
