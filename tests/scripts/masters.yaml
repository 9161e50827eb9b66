# Five stores that know nothing of one another: keys, crashes and partitions of one are not another's.
version: 2
seeds: 1..5
duration: 20s
cluster: {process: masters.lua, nodes: 2, config: {request_timeout: 200ms}}
store: {masters: 5, persistence: none}
timeline:
  - {at: 5s, store: crash, master: 2, for: 1s}
  - {at: 8s, partition: [[n1], [master.3]], for: 1s}
expect:
  - {event: done, of: n1, count: 1}
