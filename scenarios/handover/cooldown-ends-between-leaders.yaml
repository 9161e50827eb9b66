# The cooldown ends while nobody leads. The next leader writes that into the ledger, so the cooldown does not
# return when all machines lose power.
version: 2
name: cooldown-ends-between-leaders
description: R16, a cooldown that is over stays over
tags: [handover, crash]
seeds: 1..10
duration: 190s
cluster: {nodes: 3, config: {cooldowns: {safe_mode: 60}}}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 30s, trigger: safe_mode}
  - {at: 88s, for: 30s, crash: leader}
  - {at: 150s, for: 1s, crash: all}
  - {at: 185s, trigger: safe_mode}
expect: [{target: modes, count: 2}]
