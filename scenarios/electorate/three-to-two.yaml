# n3 is dead for good and taken out of the voters. Of two voters the store would be the authority by default; as long as
# three have their say it is the voters.
version: 2
name: three-to-two
description: R8, a dead voter leaves
seeds: 1..20
duration: 400s
cluster: {nodes: 3, voters: 3, next: [n1, n2]}
network: {latency: 1ms..5ms}
timeline:
  - {at: 30s, crash: n3}
  - {at: 60s, stop: n2}
  - {at: 62s, restart: n2, electorate: next}
  - {at: 110s, stop: n1}
  - {at: 112s, restart: n1, electorate: next}
  - {at: 200s, pause_recovery: true}
expect:
  - {by: 200s, after: 161s, leader: any}
  - {event: electorate_settled, count: 2}
  - {event: pause_durable, count: 1}
