# Every datagram between nodes is lost, duplicated or reordered, from the first second on. None of
# the lease's traffic goes that way: it is as quiet as with a perfect network.
include: ../lease.inc.yaml
name: datagrams-lost
description: R4, lease, promise and vote need no datagrams
tags: [partition]
duration: 90s
timeline:
  - {at: 0s, link: all-all, loss: 90%, duplicate: 50%, reorder: 50%, optional: true}
  - {at: 30s, crash: leader}
expect:
  - {by: 22s, leader: any}
  - {event: leader_elected, count: 2}
eventually: [leader_returns, leadership_stable]
