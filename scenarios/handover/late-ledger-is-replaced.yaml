# The leader dies with the cluster's first ledger on its disk alone, so the action in it never starts. That version
# spreads when the member returns. Its successor must replace it, or the next leader takes the action for running.
version: 2
name: late-ledger-is-replaced
description: R16, an action that was prepared long ago starts no cooldown at a later takeover
tags: [handover, crash]
seeds: 1..10
duration: 190s
cluster: {nodes: 3, config: {cooldowns: {safe_mode: 60}}}
targets: {modes: {runs: safe_mode}}
timeline:
  - {at: 30s, trigger: safe_mode}
  - {when: action_prepared, then: 1ms, for: 30s, crash: leader, disk: cached}
  - {at: 170s, switchover: follower}
  - {at: 175s, trigger: safe_mode}
expect: [{target: modes, count: 1}]
