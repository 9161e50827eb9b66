version: 2
description: n4 replaces the voter n3
include: [members.inc.yaml]
cluster:
  nodes: 4
  config:
    env: {NEXT: {n4: ', next.yaml', default: ''}}
    events: {settled: '"electorate_settled"'}
    files:
      /etc/muster/musterd.yaml:
        text: |
          include: [base.yaml$(NEXT)]
          store: {url: "$(REDIS_URL)"}
      /etc/muster/next.yaml:
        text: |
          members: [n1, n2, n4, n3]
          voters: 3
          electorate: {generation: 2, previous: [n1, n2, n3]}
timeline:
  - {at: 0s, crash: n4, for: 10s}
  - {at: 8s, exec: leader, run: [musterctl, switchover, n3], may_fail: true}
  - {at: 9s, exec: [n1, n2, n3],
     run: [sh, -ec, 'sed -i "s/base.yaml/&, next.yaml/" /etc/muster/musterd.yaml; sync']}
  - {at: 12s, stop: n1, for: 1s}
  - {at: 19s, stop: n2, for: 1s}
  - {at: 27s, stop: n3, for: 1s}
expect:
  - {event: settled, of: n4}
  - {at: 43s, leader: {not: n3}}
fuzz: {from: 10s}  # the first electorate exists, and every member has the new config
