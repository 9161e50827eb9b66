# Every member has become a bridge, and stays one. The last voter joins while another bridge leads.
version: 2
name: stock-all-bridges
description: what muster fuzz starts from holds without faults
duration: 130s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config: {coordinator: {wire: bridge}, lease_ttl: 6s, heartbeat_every: 2s}
timeline:
  - {at: 0s, crash: n1}
  - {at: 1s..20s, restart: n1}
fuzz: {surroundings: true, until: 40s, count: 1..8}
eventually: [leader_returns, members_listed, intents_end]
