include: redis-faults.inc.yaml
duration: 50s
cluster: {nodes: 3, config: {authority: store}, configs: {voters: {authority: voters}}}
assumptions: {consistent_store: true}
timeline:
  - {at: 5s, stop: n1}
  - {at: 7s, restart: n1, config: voters}  # a leader needs over a second to stop its service
  - {at: 9s, stop: n2}
  - {at: 11s, restart: n2, config: voters}
  - {at: 20s..30s, crash: n3}
  - {at: 30s, restart: n3, config: voters}
fuzz:
  from: 14s
  without: [restart]
  often: [store_restore, store_failover, store_demote, store_stale_address]
