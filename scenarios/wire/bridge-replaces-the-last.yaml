# n3 leads by the origin's lock and is not to be migrated: n4 takes its place. n2 and n1 become bridges, n4 joins the voters,
# and n3 is stopped last. Before that all voters of the next electorate speak the native wire, and n3 still leads.
version: 2
name: bridge-replaces-the-last
description: never two leaders while a voter of the origin is replaced
seeds: 1..20
duration: 330s
cluster:
  nodes: 4
  voters: 3
  next: [n1, n2, n4]
  config: {coordinator: {type: redis, wire: astra}}
  configs: {bridge: {coordinator: {wire: bridge}}}
network: {latency: 1ms..5ms}
timeline: # n3 leads
  - {at: 0s, crash: [n1, n2]}
  - {at: 5s, restart: [n1, n2]}
  - {at: 30s, stop: [n1, n2]}
  - {at: 32s, restart: [n1, n2], config: bridge, bootstrap: true}
  - {at: 80s, stop: n4}
  - {at: 81s, restart: n4, config: bridge, electorate: next}
  - {at: 82s, voter_init: n4, floor: 3000000000000000}
  - {at: 140s, stop: n2}
  - {at: 141s, restart: n2, electorate: next}
  - {at: 180s, stop: n1}
  - {at: 181s, restart: n1, electorate: next}
  - {at: 230s, stop: n3}
expect:
  - {at: 139s, leader: n3}
  - {by: 330s, after: 231s, leader: {not: n3}}
  - {by: 330s, event: wire_settled, at_least: 3}
always: [one_valid_lease]
