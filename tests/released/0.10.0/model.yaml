version: 2
duration: 10s
cluster: {process: lock.lua, nodes: 2, config: {ttl: 1s}}
always: [one_leader]
fuzz: {faults: [pause]}
