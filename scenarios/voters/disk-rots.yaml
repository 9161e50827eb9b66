# A bit flips in what a follower has on its disk; then it is restarted. Its state does not pass its
# checksum, or is the older slot: it must not promise below what it promised before. It says that it
# is unfit and is a member without a vote from then on; the other two go on.
include: ../lease.inc.yaml
name: disk-rots
description: R7, a voter without valid state neither promises nor echoes
tags: [voter, disk, rot]
duration: 150s
assumptions: {durable_voters: true}
timeline:
  - {at: 30s, disk: rot, of: n3}
  - {at: 31s, for: 5s, crash: n3}
  - {at: 80s, for: 20s, crash: n1}
expect:
  - {by: 76s, after: 53s, leader: any}
eventually: [members_listed]
