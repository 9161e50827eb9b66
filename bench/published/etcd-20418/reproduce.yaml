seeds: 1..30  # about one in 30 fails
lenient: true  # some seeds complete no write
timeline:  # the leader, once cut off, still gets old heartbeat replies and repeated read requests
  - {at: 1s, pause: [etcd1, etcd3], for: 1s}  # makes etcd2 the likely leader
  - {when: leader_elected, name: leader, as: old}
  - {when: leader_elected, then: 400ms, link: old-followers, latency: 280ms}
  - {when: leader_elected, then: 800ms, link: old-followers, latency: 560ms}
  - {when: leader_elected, then: 1200ms, link: old-followers, latency: 840ms}
  - {when: leader_elected, then: 1600ms, link: old-followers, latency: 1120ms}
  - {when: leader_elected, then: 2000ms, link: old-followers, latency: 1400ms}
  - {when: leader_elected, then: 2400ms, link: old-followers, latency: 1680ms}
  - {when: leader_elected, then: 2800ms, link: old-followers, latency: 1960ms}
  - {when: leader_elected, then: 3200ms, link: old-followers, latency: 2240ms}
  - {when: leader_elected, then: 3600ms, link: old-followers, latency: 2520ms}
  - {at: 6300ms..7200ms, partition: [[old], [followers]], one_way: true}
  - {at: 2500ms, crash: client2}  # so that no earlier read blocks etcd2
  - {when: leader_elected, after: 5s, then: 300ms, restart: client2}
