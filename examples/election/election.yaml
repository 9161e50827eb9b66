version: 2
seeds: 1..100
duration: 60s
cluster: {process: election.lua, nodes: 3, config: {ttl: 3s}}
store: {persistence: none}        # Redis loses its keys when it crashes
always: [one_leader]              # invariant: never two leaders at once
expect: [{at: 60s, leader: any}]  # and there is a leader at the end
fuzz: {often: [crash, partition, store_crash], without: [others]}
