# The leader cannot act on a fault while Redis lacks that member's record.
version: 2
duration: 70s
seeds: 43
cluster: {config: {poll_interval: 2s, cooldowns: {safe_mode: 3s}}}
timeline:
  - {at: 20s..36s, health: {n2: {failed_components: 3}}}
  - {at: 50s, every: 260ms, count: 22, store: evict, key: node}
always: [block_is_real]
