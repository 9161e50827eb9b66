# A firewall forgets the subscriptions only, which are the quietest connections. Each member asks for a confirmation, gets
# none, and subscribes anew. So a planned switchover 15 s later is as quick as ever, although members poll seldom.
version: 2
name: dead-subscription
description: a subscription that died without a word is found out within 10 s
tags: [store, network]
seeds: 1..20
duration: 60s
cluster: {nodes: 3, config: {poll_every: 3s}}
timeline:
  - {at: 25s..28s, reset: all, connection: subscription, silent: true}
  - {at: 45s..48s, switchover: follower}
expect:
  - {during: [20s, 60s], leaderless: {longest: 500ms}}
  - {counter: handovers, count: 1}
