# The active controller's own removal times out, and commits afterwards.
# RemoveVoterHandler resigns only while the request is pending, so it stays the leader. Brokers look
# up its address among the voters: once disconnected, they send no more heartbeats, and stay fenced.
version: 2
include: system.inc.yaml
timeline:
  # kafka3 must lead: the client removes it last, and any later removal would make it resign.
  - {at: 1ms, pause: [kafka1, kafka2], for: 1s}
  # That happens 4 s after the third `transferred`. The commit needs kafka2, which returns after the
  # request's timeout of 2 s, but before the leader has missed its quorum for 3 s.
  - {when: transferred, nth: 3, then: 3.95s, pause: kafka2, for: 2.2s}
  - {when: transferred, nth: 3, then: 3.95s, reset: client, endpoint: kafka2}  # ask another node
  # A broker keeps the address until a request fails, so break a heartbeat of each.
  - {at: 70s, pause: kafka3, for: 1.1s}
  - {at: 71.05s, reset: kafka3}
  - {after: 72s, when: net.received, of: kafka3, peer: kafka3, port: 9093, reset: kafka3, endpoint: kafka3}
recovery: true
lenient: true
expect_failure: recovery
