# What redis() gives back: statuses and texts, numbers, lists; nil and a text for errors.
version: 2
seeds: 1..3
duration: 10s
cluster: {process: answers.lua, nodes: 2, config: {request_timeout: 200ms, share: 0.5, on: true, word: "7"}}
timeline:
  - {when: cut_me, for: 2s, partition: [[all], [store]]}
  - {when: crash_it, for: 1s, store: crash}
always: [all_is_asked]
