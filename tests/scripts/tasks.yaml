# Several tasks, messages, an operator's words, a shutdown with a last act.
version: 2
seeds: 1..3
duration: 20s
cluster: {process: tasks.lua, nodes: 3}
network: {datagram: {loss: 10%}}
timeline:
  - {at: 10s, command: "how are you", to: n2}
  - {at: 12s, stop: n3}
always: [all_is_said]
expect:
  - {event: greeted, of: n2, at_least: 5}
  - {event: told, of: n2, count: 1}
  - {event: left, of: n3, count: 1}
  - {event: stopped, of: n3, count: 1}
