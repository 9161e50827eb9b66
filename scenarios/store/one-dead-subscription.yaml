# A firewall forgets the subscription of one member. Its commands still get their answers, so only the silence can tell.
version: 2
name: one-dead-subscription
description: R10, a member watches its subscription apart from its other connection
tags: [store, network]
seeds: 1..20
duration: 60s
cluster: {nodes: 3}
timeline:
  - {at: 20s..30s, reset: n2, connection: subscription, silent: true}
always: [subscription_watched]
