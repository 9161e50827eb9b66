# The origin's wire: one lock, votes as JSON. Its lock lives for half a minute, so faults may last longer.
version: 2
name: stock-astra
description: what muster fuzz starts from holds without faults
duration: 180s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config: {coordinator: {type: redis, wire: astra}}
targets:
  things: {runs: default, takes: 100ms}
fuzz: {surroundings: true, length: 1ms..60s}
eventually: [leader_returns, members_listed, leadership_stable, intents_end, faults_answered, lock_not_left]
