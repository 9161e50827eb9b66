version: 2
duration: 2s
cluster: {process: lists.lua, nodes: 1, config: {locks: false}}
workload: {model: transactions, isolation: serializable, clients: all, concurrency: 3, keys: 2, every: 1ms..9ms}
